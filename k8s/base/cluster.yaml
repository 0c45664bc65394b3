# The cluster file (docs/reference/cluster-file.md) as a template: a line with ${postgres} or ${pgbouncer} stands for each of these pods.
apiVersion: pgbaton.io/v1
kind: Cluster
metadata: { name: orders }
spec:
  engine: streaming
  nodes:
    - { name: "postgres-${postgres}", host: "postgres-${postgres}", port: 5432 }
  credentials:
    control: &control
      user: pgbaton
      passwordFile: /run/secrets/pgbaton/pgbaton
      options: &tls { sslmode: verify-full, sslrootcert: /run/secrets/tls/ca.crt }
    monitor: { user: pgbaton_monitor, passwordFile: /run/secrets/pgbaton/pgbaton_monitor, options: *tls }
    replication: { user: pgbaton_repl, passFile: /run/pgbaton/pgpass, options: *tls }
  durability: { synchronousStandbys: 1, shrinkAfter: 10s, whenShort: block }
  failover:
    mode: automatic
    vantages: [a, b, c]
  rejoin: { reclone: automatic }
  pools:
    - { name: "pgbouncer-${pgbouncer}", type: pgbouncer, admin: "pgbouncer-${pgbouncer}.pgbouncer:6432", databases: ["${database}"], fragment: /run/pgbouncer/databases.ini, credentials: *control }
  backup: { engine: pgbackrest, repository: /etc/pgbackrest/pgbackrest.conf, schedule: "0 2 * * *", keep: 7 }
