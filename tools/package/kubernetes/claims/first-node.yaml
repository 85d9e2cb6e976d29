# The first node's volume. The StatefulSet adopts it by its name.
# Create it with `kubectl create -f`. No overlay may include a claim, or `kubectl delete -k` would delete its data.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-gavel-0
  labels: {app: gavel}
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
