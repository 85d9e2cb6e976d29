# A pod that mounts the claim for backups. ../house includes it. Apply it alone to upload a backup before a restore.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [pod.yaml]
components: [../image]
