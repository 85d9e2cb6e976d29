# The volume for backups.
# Create it with `kubectl create -f`. No overlay may include a claim, or `kubectl delete -k` would delete its data.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: gavel-backups
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 20Gi}
