apiVersion: batch/v1
kind: Job
metadata:
  name: gavel-bootstrap
spec:
  template:
    spec:
      containers:
        - name: bootstrap
          env:
            # A file's name, or "latest" for the newest complete backup.
            - {name: BACKUP, value: latest}
          volumeMounts:
            - {name: backups, mountPath: /var/lib/gavel-backups, readOnly: true}
      volumes:
        - name: backups
          persistentVolumeClaim: {claimName: gavel-backups}
