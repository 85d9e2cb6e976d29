apiVersion: batch/v1
kind: CronJob
metadata:
  name: gavel-backup
spec:
  schedule: "0 3 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        spec:
          restartPolicy: Never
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
            - name: backup
              image: gavel
              args: [/usr/libexec/gavel/gavel-backup]
              env:
                - {name: GAVEL_NODE, value: "gavel-peers:7400"}
                - {name: GAVEL_KEY, value: /run/gavel/ops.key}
                - {name: DIRECTORY, value: /var/lib/gavel-backups}
                - {name: KEEP, value: "14"}
                - {name: OPTIONS, value: --timeout 60s}
              resources:
                requests: {cpu: 100m, memory: 256Mi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: backups, mountPath: /var/lib/gavel-backups}
                - {name: key, mountPath: /run/gavel, readOnly: true}
                - {name: tmp, mountPath: /tmp}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: gavel-backups}
            - name: key
              secret: {secretName: gavel-operator, defaultMode: 0440}
            - {name: tmp, emptyDir: {}}
