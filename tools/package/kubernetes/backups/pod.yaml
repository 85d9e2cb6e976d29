# Scale this to 1 to copy backups in or out. While it runs, a Job on another worker cannot mount the volume.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gavel-backups
spec:
  replicas: 0
  selector:
    matchLabels: {app: gavel-backups}
  template:
    metadata:
      labels: {app: gavel-backups}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: files
          image: gavel
          args: [sleep, infinity]
          workingDir: /var/lib/gavel-backups
          resources:
            requests: {cpu: 10m, memory: 32Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: backups, mountPath: /var/lib/gavel-backups}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: backups
          persistentVolumeClaim: {claimName: gavel-backups}
        - {name: tmp, emptyDir: {}}
