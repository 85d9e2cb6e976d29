apiVersion: v1
kind: Service
metadata:
  name: gavel-web
spec:
  selector: {app: gavel-web}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gavel-web
spec:
  replicas: 2
  selector:
    matchLabels: {app: gavel-web}
  template:
    metadata:
      labels: {app: gavel-web}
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
      initContainers:
        # The default file store is lost with one pod's volume. A store that is merely unreachable passes, because
        # bidding does not depend on it. Only this container has the operator key.
        - name: require-file-store
          image: gavel
          args:
            - sh
            - -uc
            - |
              location=$(gavel --timeout 2m files status -o json | grep -o '"location": *[^,]*') || exit 1
              case $location in *null | *'"/var/lib/gavel-house'*)
                echo "cannot start the web server: the files would be lost with one pod's volume." \
                  "Enable a bucket or a shared volume in base/kustomization.yaml, and run: gavel files move LOCATION" >&2
                exit 2
              esac
          env:
            - {name: GAVEL_NODE, value: "gavel:7400"}
            - {name: GAVEL_KEY, value: /run/gavel/ops.key}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: operator-key, mountPath: /run/gavel, readOnly: true}
      containers:
        - name: web
          image: gavel
          # Behind an Ingress, add --proxy and the address range of its pods, so that each visitor has their own rate limit.
          args:
            - sh
            - -euc
            - |
              case $POD_IP in *:*) any='[::]' ;; *) any=0.0.0.0 ;; esac
              exec gavel-web --listen "$any:7480"
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - {name: GAVEL_NODE, value: "gavel:7400"}
            - {name: GAVEL_KEY, value: /run/gavel/web.key}
            # The Ingress terminates TLS. Keep the Service's type ClusterIP, so that this port stays inside the cluster.
            - {name: GAVEL_ALLOW_PLAINTEXT, value: "1"}
          ports:
            - {name: http, containerPort: 7480}
          resources:
            requests: {cpu: 100m, memory: 512Mi}
          # Without a quorum, /api/health would remove every server, and visitors would not even see an error page.
          readinessProbe:
            tcpSocket: {port: http}
            periodSeconds: 5
            timeoutSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: key, mountPath: /run/gavel, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: operator-key
          secret: {secretName: gavel-operator, defaultMode: 0440}
        - name: key
          secret: {secretName: gavel-web, defaultMode: 0440}
        # Uploads need 800 MB here.
        - {name: tmp, emptyDir: {}}
