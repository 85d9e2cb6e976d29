# Gives the nodes the S3 credentials in the secret gavel-bucket. Enable it in ../base.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: nodes.yaml
