apiVersion: batch/v1
kind: Job
metadata:
  name: gavel-bootstrap
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      # This sets GAVEL_SERVICE_HOST if the Service gavel exists.
      enableServiceLinks: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: bootstrap
          image: gavel
          args:
            - sh
            - -euc
            - |
              refuse() { echo "cannot create the cluster: $1" >&2; exit 2; }
              [ -z "${GAVEL_SERVICE_HOST:-}" ] ||
                refuse "the Service gavel exists, so a cluster may be running. Delete this Job. A lost volume needs no bootstrap."
              if [ -n "$(ls -A /var/lib/gavel-house | grep -vx lost+found)" ]; then
                [ -e "$GAVEL_DATA_DIR/node.json" ] ||
                  refuse "the volume data-gavel-0 holds data of no working node. If an interrupted Job left it, delete the claim and this Job, and try again."
                refuse "the volume data-gavel-0 holds data. Delete this Job, and apply the base to use that data."
              fi

              if [ -n "${BACKUP:-}" ]; then
                cd /var/lib/gavel-backups
                [ "$BACKUP" != latest ] || BACKUP=$(ls | grep -x "backup-.*\.gavel" | tail -n 1)
                [ -f "$BACKUP" ] || refuse "the backup was not found. Set BACKUP to a file in the volume gavel-backups: $(ls -m)"
                echo "restoring $BACKUP"
                set -- --restore "$BACKUP"
              fi
              case $GAVEL_ADVERTISE in *:*) export GAVEL_LISTEN='[::]:7400' ;; esac
              gavel-node --bootstrap --no-beacon "$@" &
              # The volume was empty, and a failure must leave it empty for the next attempt.
              trap 'kill -9 $! 2>/dev/null || true; wait; rm -rf "$GAVEL_DATA_DIR" "$GAVEL_DATA_DIR-files"' EXIT
              until [ -e "$GAVEL_DATA_DIR/node.json" ]; do
                kill -0 $! 2>/dev/null || exit 1
                sleep 0.2
              done
              # With the default of four replicas, a pod that loses its volume becomes a fourth voter beside its old ID.
              gavel --node 127.0.0.1:7400 --timeout 60s cluster settings --replicas 3
              trap - EXIT
              kill $!
              wait $!
          env:
            - {name: GAVEL_NAME, value: gavel-0}
            - {name: GAVEL_DATA_DIR, value: /var/lib/gavel-house/node}
            - {name: GAVEL_KEY, value: /run/gavel/cluster.key}
            - {name: GAVEL_LISTEN, value: "0.0.0.0:7400"}
            - name: GAVEL_ADVERTISE
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
          resources:
            requests: {cpu: 250m, memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/gavel-house}
            - {name: key, mountPath: /run/gavel, readOnly: true}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data-gavel-0}
        - name: key
          secret: {secretName: gavel-node, defaultMode: 0440}
