# The image of all pods. Set your registry and tag here. The guide is tools/docs/how-to/run-on-kubernetes.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
images:
  - name: gavel
    newName: registry.example.org/gavel
    newTag: "1"
