# For upgrading from version 0.2.0, which had no TLS: every component offers TLS, but none requires it yet. Apply an overlay with this
# component, wait for all rollouts to finish, and then apply the overlay without it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  # A pod of version 0.2.0 can no longer switch over when it is stopped. An operator does that, and deletes each pod manually.
  - target: { kind: StatefulSet, name: postgres }
    patch: |
      - { op: add, path: /spec/updateStrategy, value: { type: OnDelete, rollingUpdate: null } }
  - target: { kind: StatefulSet, name: etcd|postgres|pgbouncer }
    patch: |
      - { op: add, path: /spec/template/spec/containers/0/env/-, value: { name: PGBATON_PLAIN, value: "yes" } }
  - target: { kind: Deployment, name: failover-coordinator }
    patch: |
      - { op: add, path: /spec/template/spec/initContainers/0/env/-, value: { name: PGBATON_PLAIN, value: "yes" } }
