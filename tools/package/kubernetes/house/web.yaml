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
        # Without this setting, a visitor could create an account in a bidder's name. Only this container has the
        # operator key.
        - name: require-accounts
          image: gavel
          args: [gavel, --timeout, 2m, cluster, settings, --accounts, required]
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
          # Behind an Ingress, add --proxy and the address range of its pods.
          args: [gavel-web, --listen, "0.0.0.0:7480"]
          env:
            - {name: GAVEL_NODE, value: "gavel:7400"}
            - {name: GAVEL_KEY, value: /run/gavel/web.key}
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
