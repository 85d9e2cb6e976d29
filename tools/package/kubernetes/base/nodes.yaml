apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gavel
spec:
  serviceName: gavel-peers
  # An ordered start would wait forever for the first pod, which has no quorum alone.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {app: gavel}
  template:
    metadata:
      labels: {app: gavel}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9420"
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
      # A pod waits for a worker of its own. Two nodes on one worker could be an auction's quorum.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: gavel}
      containers:
        - name: node
          image: gavel
          args:
            - sh
            - -euc
            - |
              case $GAVEL_ADVERTISE in *:*) export GAVEL_LISTEN='[::]:7400' GAVEL_METRICS='[::]:9420' ;; esac
              exec gavel-node --no-beacon
          env:
            - name: GAVEL_NAME
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: GAVEL_DATA_DIR, value: /var/lib/gavel-house/node}
            - {name: GAVEL_KEY, value: /run/gavel/cluster.key}
            - {name: GAVEL_LISTEN, value: "0.0.0.0:7400"}
            # Do not advertise the pod's name. The node resolves it only once, and DNS may still give its previous address.
            - name: GAVEL_ADVERTISE
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            # Further pods also join through these three.
            - {name: GAVEL_JOIN, value: "gavel-0.gavel-peers:7400,gavel-1.gavel-peers:7400,gavel-2.gavel-peers:7400"}
            - {name: GAVEL_METRICS, value: "0.0.0.0:9420"}
          ports:
            - {name: clients, containerPort: 7403}
            - {name: peers, containerPort: 7404}
            - {name: replication, containerPort: 7405}
            - {name: metrics, containerPort: 9420}
          # Set no CPU limit. A throttled node misses heartbeats, which causes elections.
          resources:
            requests: {cpu: 250m, memory: 512Mi}
          # A node verifies its data before it listens. This allows 30 minutes.
          startupProbe:
            httpGet: {path: /metrics, port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 900
          readinessProbe:
            httpGet: {path: "/health?ready", port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
          # A restart does not bring back a quorum, so this only checks that the node responds.
          livenessProbe:
            httpGet: {path: /metrics, port: metrics}
            periodSeconds: 20
            timeoutSeconds: 5
            failureThreshold: 6
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/gavel-house}
            - {name: key, mountPath: /run/gavel, readOnly: true}
      volumes:
        - name: key
          secret: {secretName: gavel-node, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: data
      # Keep this equal to the claim in ../claims/first-node.yaml.
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gavel
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: gavel}
