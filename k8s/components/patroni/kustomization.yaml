# Patroni manages the nodes, and clients connect through PgBouncer and then pgpool-II. See docs/operate/patroni.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
  - name: cluster
    behavior: replace
    files: [cluster.yaml]
  # Patroni reloads this file when it changes. The name has no hash suffix, so that a change does not restart the nodes.
  - name: patroni
    files: [patroni.yaml]
    options: { disableNameSuffixHash: true }
  - name: pgpool
    files: [pgpool.conf, pool_hba.conf]
patches:
  - path: etcd.yaml
  - path: coordinator.yaml
  - path: postgres.yaml
  - path: pgbouncer.yaml
  # Patroni's REST API.
  - target: { kind: Service, name: postgres-.* }
    patch: |
      - { op: add, path: /spec/ports/-, value: { name: patroni, port: 8008 } }
