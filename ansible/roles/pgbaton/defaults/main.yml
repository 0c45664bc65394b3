---
pgbaton_cluster: main
pgbaton_engine: streaming
pgbaton_site: ""
pgbaton_postgres_version: "17"
pgbaton_database: app
pgbaton_databases: ["{{ pgbaton_database }}"]
pgbaton_owner: app
pgbaton_secrets_file: "{{ inventory_dir }}/pgbaton-secrets.yml"
pgbaton_apt_sources: []
pgbaton_packages: ""
pgbaton_clients: "{{ [] if pgbaton_take_over else ['samenet'] }}"
pgbaton_restrict_pools: false
pgbaton_tls: true
pgbaton_require_tls: "{{ pgbaton_tls and not pgbaton_take_over }}"
pgbaton_take_over: false
# Ansible validates these variables before the role has set pgbaton_local_hosts.
pgbaton_etcd_hosts: "{{ (pgbaton_local_hosts | default([]))[:3] }}"
pgbaton_accept_fragile_etcd: false
pgbaton_kafka_hosts: "{{ (pgbaton_local_hosts | default([]))[:1] }}"
pgbaton_pgpool: false
pgbaton_pgpool_watchdog: false
pgbaton_haproxy: false
pgbaton_reads: {}
pgbaton_backups: {}
pgbaton_backups_schedule: "0 2 * * *"
pgbaton_restore: false
pgbaton_restore_target: {}
pgbaton_shared_address: ""
