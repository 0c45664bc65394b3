# Each overlay renames this namespace.
apiVersion: v1
kind: Namespace
metadata:
  name: pgbaton
  labels: { pod-security.kubernetes.io/enforce: restricted }
