# The ready nodes, for clients.
apiVersion: v1
kind: Service
metadata:
  name: gavel
spec:
  selector: {app: gavel}
  ports:
    # Give clients gavel:7400. With a key, they connect three ports higher.
    - {name: clients, port: 7403}
    # A key rotation alternates between these two ports.
    - {name: rotated-key, port: 7406}
---
# All nodes. They must find each other before they are ready, and an operator must reach them without a quorum.
apiVersion: v1
kind: Service
metadata:
  name: gavel-peers
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: gavel}
