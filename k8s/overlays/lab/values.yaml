# The settings of this cluster. ../../components/values copies them into the objects that use them. This ConfigMap itself is not applied to
# Kubernetes.
apiVersion: v1
kind: ConfigMap
metadata:
  name: values
  annotations: { config.kubernetes.io/local-config: "true" }
data:
  database: orders
  # Pods of namespaces with the label pgbaton.io/clients=orders may connect.
  clients: orders
  kafka: kafka:9092
  # The number of PostgreSQL nodes, 3 to 5. Each needs storage for two copies of the database: a re-clone completes its base backup before
  # it replaces the old data.
  postgres: "3"
  postgres-cpu: 100m
  postgres-memory: 1Gi
  postgres-storage: 20Gi
  backup-storage: 20Gi
  pgbouncer: "2"
  # The number of etcd members, which must be odd.
  etcd: "3"
  etcd-storage: 2Gi
  coordinators: "2"
