apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gavel
spec:
  template:
    spec:
      containers:
        - name: node
          env:
            - {name: GAVEL_S3_CREDENTIALS, value: /run/gavel-bucket/s3.env}
          volumeMounts:
            - {name: bucket, mountPath: /run/gavel-bucket, readOnly: true}
      volumes:
        - name: bucket
          secret: {secretName: gavel-bucket, defaultMode: 0440}
