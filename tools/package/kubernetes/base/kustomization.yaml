# Three nodes, and a pod for the command line. Run the Job in ../bootstrap first.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [services.yaml, nodes.yaml, cli.yaml]
components:
  - ../image
  # The overlay ../house needs one of these for its photographs, documents and archives.
  # - ../bucket
  # - ../file-volume
replicas:
  # Lower this by one at a time, and only after `gavel cluster drain`.
  - {name: gavel, count: 3}
