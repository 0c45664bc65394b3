# The overlay lab-patroni for the tests. In full, and with all PostgreSQL pods on one node, it overloads a machine with two cores.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: pgbaton-patroni
resources: [../../../k8s/overlays/lab-patroni]
components: [../../../k8s/components/guarded]
replicas:
  - { name: gateway, count: 0 }
patches:
  - target: { kind: PersistentVolumeClaim, name: backups }
    patch: |
      - { op: replace, path: /spec/accessModes, value: [ReadWriteMany] }
