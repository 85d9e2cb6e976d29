apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gavel
spec:
  template:
    spec:
      containers:
        - name: node
          volumeMounts:
            - {name: files, mountPath: /mnt/gavel-files}
      volumes:
        - name: files
          persistentVolumeClaim: {claimName: gavel-files}
