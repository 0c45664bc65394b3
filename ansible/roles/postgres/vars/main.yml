---
postgres_unit: "postgresql@{{ pgbaton_postgres_version }}-main.service"
postgres_data: "/var/lib/postgresql/{{ pgbaton_postgres_version }}/main"
postgres_settings: "/etc/postgresql/{{ pgbaton_postgres_version }}/main"
postgres_programs: "/usr/lib/postgresql/{{ pgbaton_postgres_version }}/bin"
postgres_is_new: "{{ not postgres_led and postgres_hosts_with_data | length == 0 }}"
postgres_is_restored: "{{ postgres_is_new and pgbaton_restore | bool }}"
# A quarter of the file system of pg_wal.
postgres_slot_limit: "{{ postgres_disk.stdout_lines[1] | int // 4 }}MB"
# The lines of pg_hba.conf that allow pgbaton's roles to connect only from the hosts of the cluster.
postgres_access: |
  {% for host in groups['pgbaton'] %}
  {% set address = hostvars[host].pgbaton_host_address %}
  {% set type = 'hostssl' if pgbaton_tls else 'host' %}
  {{ type }}  postgres  pgbaton,pgbaton_monitor,pgbaton_auth  {{ address }}{{ '/32' if address is regex('^[0-9.]+$') }}  scram-sha-256
  {{ type }}  {{ pgbaton_databases | join(',') }}  pgbaton_monitor  {{ address }}{{ '/32' if address is regex('^[0-9.]+$') }}  scram-sha-256
  {{ type }}  postgres,replication  pgbaton_repl  {{ address }}{{ '/32' if address is regex('^[0-9.]+$') }}  scram-sha-256
  {% endfor %}
  host  all  pgbaton,pgbaton_monitor,pgbaton_repl,pgbaton_auth  all  reject
# The method md5 also accepts SCRAM, and an existing cluster may have passwords of both kinds.
postgres_pool_method: "{{ 'md5' if pgbaton_take_over else 'scram-sha-256' }}"
# The lines of pg_hba.conf for clients. Each PgBouncer must reach the primary too, from any network.
postgres_client_access: |
  {% for client in pgbaton_clients %}
  {{ 'hostssl' if pgbaton_require_tls | bool else 'host' }}  all  all  {{ client }}  scram-sha-256
  {% endfor %}
  {% for address in groups['pgbaton'] | map('extract', hostvars, 'pgbaton_host_address') %}
  {{ 'hostssl' if pgbaton_tls else 'host' }}  all  all  {{ address }}{{ '/32' if address is regex('^[0-9.]+$') }}  {{ postgres_pool_method }}
  {% endfor %}
