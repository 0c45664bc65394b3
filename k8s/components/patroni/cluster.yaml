# The cluster file (docs/operate/patroni.md) as a template: a line with ${pgbouncer} stands for each of these pods.
apiVersion: pgbaton.io/v1
kind: Cluster
metadata: { name: orders }
spec:
  engine: patroni
  patroni:
    api: &pgbaton { user: pgbaton, passwordFile: /run/secrets/pgbaton/pgbaton }
    authority: /run/secrets/tls/ca.crt
  credentials:
    monitor:
      user: pgbaton_monitor
      passwordFile: /run/secrets/pgbaton/pgbaton_monitor
      options: &tls { sslmode: verify-full, sslrootcert: /run/secrets/tls/ca.crt }
  failover: { vantages: [a, b, c] }
  pools:
    - { name: "pgpool-${pgbouncer}", type: pgpool, admin: "pgbouncer-${pgbouncer}.pgbouncer:9898", databases: ["${database}"], credentials: *pgbaton }
    - { name: "pgbouncer-${pgbouncer}", type: pgbouncer, via: "pgpool-${pgbouncer}", admin: "pgbouncer-${pgbouncer}.pgbouncer:6432", databases: ["${database}"], fragment: /run/pgbouncer/databases.ini, credentials: { user: pgbaton, passwordFile: /run/secrets/pgbaton/pgbaton, options: *tls } }
