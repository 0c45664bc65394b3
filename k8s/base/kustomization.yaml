apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - etcd.yaml
  - postgres.yaml
  - pgbouncer.yaml
  - monitor-a
  - monitor-b
  - monitor-c
  - coordinator.yaml
  - gateway.yaml
  - scheduler.yaml
  - policies.yaml
labels:
  - pairs: { app.kubernetes.io/part-of: pgbaton }
    includeTemplates: true
patches:
  # A DNS pod on a failed host receives queries for about 50 s. By default each of them would block its caller for 10 s.
  - target: { kind: StatefulSet|Deployment }
    patch: |
      - op: add
        path: /spec/template/spec/dnsConfig
        value:
          options: [{ name: timeout, value: "1" }, { name: attempts, value: "2" }, { name: no-tld-query }]
configMapGenerator:
  # Changing the cluster file restarts the coordinators, whose init container applies it.
  - name: cluster
    files: [cluster.yaml]
  # The services' settings, which they read from the environment.
  - name: services
    literals:
      - QUARKUS_HTTP_HOST=0.0.0.0
      - PGBATON_ETCD_ENDPOINTS=https://etcd-0.etcd:2379,https://etcd-1.etcd:2379,https://etcd-2.etcd:2379
      - PGBATON_ETCD_TLS_AUTHORITY=/run/secrets/tls/ca.crt
      - PGBATON_ETCD_TLS_CERTIFICATE=/run/secrets/tls/tls.crt
      - PGBATON_ETCD_TLS_KEY=/run/secrets/tls/tls.key
      - PGBATON_HTTP_TLS_AUTHORITY=/run/secrets/tls/ca.crt
      - PGBATON_HTTP_TLS_CERTIFICATE=/run/secrets/tls/tls.crt
      - PGBATON_HTTP_TLS_KEY=/run/secrets/tls/tls.key
      - PGBATON_HTTP_TOKEN_FILE=/run/secrets/tls/token
      # Last known addresses, for a container that restarts during a DNS outage.
      - XDG_CACHE_HOME=/tmp/cache
      - KAFKA_BOOTSTRAP_SERVERS=kafka:9092
  # The servers read these files when they start or reload. The name has no hash suffix, so that a change does not restart the nodes.
  - name: postgres
    files: [postgresql.conf, pg_hba.conf, pgbackrest.conf]
    options: { disableNameSuffixHash: true }
  - name: pgbouncer
    files: [pgbouncer.ini]
