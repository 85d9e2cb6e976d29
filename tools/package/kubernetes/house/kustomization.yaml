# The base, with a web server and daily backups.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base, ../backups, web.yaml, backup.yaml]
components: [../image]
