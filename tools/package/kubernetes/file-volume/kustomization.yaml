# Mounts the claim gavel-files at /mnt/gavel-files on every node. Enable it in ../base.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: nodes.yaml
