# Copies the settings in an overlay's values.yaml into the objects that use them.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
replacements:
  - source: { kind: ConfigMap, name: values, fieldPath: data.database }
    targets:
      - select: { kind: StatefulSet, name: postgres }
        fieldPaths: ["spec.template.spec.containers.[name=postgres].env.[name=PGBATON_DATABASES].value"]
      - select: { kind: Deployment, name: failover-coordinator }
        fieldPaths: ["spec.template.spec.initContainers.[name=declare].env.[name=DATABASE].value"]
  - source: { kind: ConfigMap, name: values, fieldPath: data.clients }
    targets:
      - select: { kind: NetworkPolicy, name: clients }
        fieldPaths: ["spec.ingress.0.from.0.namespaceSelector.matchLabels.[pgbaton.io/clients]"]
  - source: { kind: ConfigMap, name: values, fieldPath: data.kafka }
    targets:
      - select: { kind: ConfigMap, name: services }
        fieldPaths: [data.KAFKA_BOOTSTRAP_SERVERS]
  - source: { kind: ConfigMap, name: values, fieldPath: data.postgres }
    targets:
      - select: { kind: StatefulSet, name: postgres }
        fieldPaths: [spec.replicas]
      - select: { kind: Deployment, name: failover-coordinator }
        fieldPaths: ["spec.template.spec.initContainers.[name=declare].env.[name=POSTGRES].value"]
  - source: { kind: ConfigMap, name: values, fieldPath: data.postgres-cpu }
    targets:
      - select: { kind: StatefulSet, name: postgres }
        fieldPaths: ["spec.template.spec.containers.[name=postgres].resources.requests.cpu"]
  - source: { kind: ConfigMap, name: values, fieldPath: data.postgres-memory }
    targets:
      - select: { kind: StatefulSet, name: postgres }
        fieldPaths:
          - "spec.template.spec.containers.[name=postgres].resources.requests.memory"
          - "spec.template.spec.containers.[name=postgres].resources.limits.memory"
  - source: { kind: ConfigMap, name: values, fieldPath: data.postgres-storage }
    targets:
      - select: { kind: StatefulSet, name: postgres }
        fieldPaths: [spec.volumeClaimTemplates.0.spec.resources.requests.storage]
  - source: { kind: ConfigMap, name: values, fieldPath: data.backup-storage }
    targets:
      - select: { kind: PersistentVolumeClaim, name: backups }
        fieldPaths: [spec.resources.requests.storage]
  - source: { kind: ConfigMap, name: values, fieldPath: data.pgbouncer }
    targets:
      - select: { kind: StatefulSet, name: pgbouncer }
        fieldPaths: [spec.replicas]
      - select: { kind: Deployment, name: failover-coordinator }
        fieldPaths: ["spec.template.spec.initContainers.[name=declare].env.[name=PGBOUNCER].value"]
  - source: { kind: ConfigMap, name: values, fieldPath: data.etcd }
    targets:
      - select: { kind: StatefulSet, name: etcd }
        fieldPaths: [spec.replicas, "spec.template.spec.containers.[name=etcd].env.[name=ETCD_MEMBERS].value"]
  - source: { kind: ConfigMap, name: values, fieldPath: data.etcd-storage }
    targets:
      - select: { kind: StatefulSet, name: etcd }
        fieldPaths: [spec.volumeClaimTemplates.0.spec.resources.requests.storage]
  - source: { kind: ConfigMap, name: values, fieldPath: data.coordinators }
    targets:
      - select: { kind: Deployment, name: failover-coordinator }
        fieldPaths: [spec.replicas]
