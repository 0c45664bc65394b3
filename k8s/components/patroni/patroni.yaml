# Patroni's own file. Its name, addresses and passwords come from the pod's environment.
scope: orders
namespace: /service
restapi:
  listen: 0.0.0.0:8008
  certfile: /run/secrets/tls/tls.crt
  keyfile: /run/secrets/tls/tls.key
ctl: { cacert: /run/secrets/tls/ca.crt }
etcd3:
  hosts: [etcd-0.etcd:2379, etcd-1.etcd:2379, etcd-2.etcd:2379]
  protocol: https
  cacert: /run/secrets/tls/ca.crt
  cert: /run/secrets/tls/tls.crt
  key: /run/secrets/tls/tls.key
bootstrap:
  # What all nodes share. It is read once, at the first start: change it by patronictl edit-config.
  dcs:
    # The shortest times that Patroni takes. After a crash clients wait for ttl.
    ttl: 20
    loop_wait: 1
    retry_timeout: 3
    synchronous_mode: true
    postgresql:
      use_pg_rewind: true
      parameters:
        max_wal_senders: 20
        shared_preload_libraries: pgbaton_commit_guard
        # pgbaton backs up no cluster that Patroni runs: have your own archive_command, and then turn it on.
        archive_mode: "off"
  initdb: [{ encoding: UTF8 }, { locale: C.UTF-8 }, data-checksums, { auth-local: peer }, { auth-host: scram-sha-256 }]
  post_bootstrap: pgbaton-patroni-roles
postgresql:
  listen: "*:5432"
  data_dir: /var/lib/postgresql/data
  pgpass: /run/pgbaton/pgpass
  basebackup: [{ checkpoint: fast }]
  use_unix_socket: true
  custom_conf: /etc/pgbaton/postgresql.conf
  parameters:
    hba_file: /etc/pgbaton/pg_hba.conf
    ssl: "on"
    ssl_cert_file: /run/secrets/tls/tls.crt
    ssl_key_file: /run/secrets/tls/tls.key
    unix_socket_directories: /run/postgresql
  authentication:
    superuser: { username: postgres }
    replication: { username: pgbaton_repl, sslmode: verify-full, sslrootcert: /run/secrets/tls/ca.crt }
    rewind: { username: pgbaton_repl, sslmode: verify-full, sslrootcert: /run/secrets/tls/ca.crt }
