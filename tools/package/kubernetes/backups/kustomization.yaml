# The volume for backups. ../house includes it. Apply it alone to upload a backup before a restore.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [volume.yaml]
components: [../image]
