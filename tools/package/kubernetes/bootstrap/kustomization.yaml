# Creates the cluster in the volume of the first node. Apply it once, before ../base, and keep it out of automatic syncs.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [job.yaml]
components: [../image]
