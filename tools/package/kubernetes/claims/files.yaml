# The volume of ../file-volume. Add a storageClassName whose volumes all workers can mount, and that outlive each of them.
# Create it with `kubectl create -f`. No overlay may include a claim, or `kubectl delete -k` would delete its data.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: gavel-files
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 20Gi}
