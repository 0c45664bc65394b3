apiVersion: pgbaton.io/v1alpha1
kind: BatonCluster
metadata: { name: orders }
spec:
  postgres: 17
  nodes: 3
  database: orders
  storage: { size: 20Gi }
  resources: { cpu: 250m, memory: 1Gi }
  parameters: { max_connections: 200 }
