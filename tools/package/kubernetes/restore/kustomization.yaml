# Runs the Job of ../bootstrap on a backup from the volume gavel-backups. The notes in ../bootstrap apply.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../bootstrap]
patches:
  - path: backup.yaml
