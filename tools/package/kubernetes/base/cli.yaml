# An idle pod for `kubectl exec`, with the operator key. The client and the sniffer must reach every node directly.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gavel-cli
spec:
  selector:
    matchLabels: {app: gavel-cli}
  template:
    metadata:
      labels: {app: gavel-cli}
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
        - name: cli
          image: gavel
          args: [sleep, infinity]
          env:
            - {name: GAVEL_NODE, value: "gavel-peers:7400"}
            - {name: GAVEL_KEY, value: /run/gavel/ops.key}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: key, mountPath: /run/gavel, readOnly: true}
            - {name: home, mountPath: /home/gavel}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: key
          secret: {secretName: gavel-operator, defaultMode: 0440}
        - {name: home, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
