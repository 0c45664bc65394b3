---
# The services on this host. Failover does not depend on the gateway or the backup-scheduler, so two of each are enough, except that HAProxy
# needs a gateway on every host.
services_all: >-
  {{ ['health-monitor', 'failover-coordinator', 'pool-configurator']
  + (['gateway'] if pgbaton_haproxy or inventory_hostname in pgbaton_local_hosts[:2] else [])
  + (['backup-scheduler'] if pgbaton_backups and inventory_hostname in pgbaton_local_hosts[:2] else []) }}
# The group that may read each password file. The services' systemd units assign these groups.
services_secrets: { control: pgbaton-control, monitor: pgbaton-monitor, pool: pgbaton-pool, token: pgbaton }
services_apply: "{{ ['pgbaton', 'apply', '--tool=ansible', '--file=/dev/stdin'] + (['--site=' ~ pgbaton_host_site] if pgbaton_two_sites else []) }}"
# One reachable host of each site. A site that pgbaton already manages comes first, because a new site follows it.
services_one_per_site: >-
  {{ ((ansible_play_hosts | map('extract', hostvars) | selectattr('postgres_asks.stat.exists', 'true') if pgbaton_two_sites else [])
  + ansible_play_hosts | map('extract', hostvars)) | unique(attribute='pgbaton_host_site') | map(attribute='inventory_hostname') }}
services_postgres: "postgresql@{{ pgbaton_postgres_version }}-main.service"
services_data: "/var/lib/postgresql/{{ pgbaton_postgres_version }}/main"
# The hosts whose health-monitors vote on whether the primary has failed. Their number is odd.
services_vantages: "{{ pgbaton_local_hosts[: ((pgbaton_local_hosts | length - 1) // 2) * 2 + 1] }}"
# The settings of Kafka clients when TLS is enabled.
services_kafka:
  security.protocol: SSL
  ssl.truststore.type: PEM
  ssl.truststore.location: "{{ pgbaton_certificates }}/authority.crt"
  ssl.keystore.type: PEM
  ssl.keystore.location: "{{ pgbaton_certificates }}/host.pem"
