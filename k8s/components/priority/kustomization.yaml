# Schedules the cluster's pods before ordinary applications, and evicts them last when a host runs out of memory or disk space.
# A PriorityClass is not namespaced, so only one overlay per Kubernetes cluster should include this component.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [class.yaml]
patches:
  - target: { kind: StatefulSet|Deployment, name: etcd|postgres|pgbouncer|failover-coordinator|health-monitor-.* }
    patch: |
      - { op: add, path: /spec/template/spec/priorityClassName, value: pgbaton }
