---
pgbaton_packages_new: "{{ query('ansible.builtin.fileglob', pgbaton_packages ~ '/*.deb') }}"
pgbaton_certificates: /etc/pgbaton/tls
pgbaton_gateway_certificates: /etc/pgbaton/gateway-tls
# The password with which PgBouncer looks up those of its clients. It is derived, so that an earlier secrets file needs no new entry.
pgbaton_auth_password: "{{ ('pgbaton_auth' ~ pgbaton_secrets.authority) | hash('sha256') }}"
# The systemd units of third-party software on this host.
pgbaton_units: >-
  {{ ['pgbouncer'] + (['etcd'] if inventory_hostname in pgbaton_etcd_hosts else []) + (['patroni'] if pgbaton_engine == 'patroni' else [])
  + (['pgpool2'] if pgbaton_pgpool else []) + (['pgbackrest'] if pgbaton_backups else []) + (['haproxy'] if pgbaton_haproxy else [])
  + (['keepalived'] if pgbaton_shared_address and not pgbaton_pgpool_watchdog | bool else []) }}
pgbaton_watchdog_lacks: >-
  {{ ([] if pgbaton_pgpool | bool else ['pgbaton_pgpool: true'])
  + ([] if pgbaton_shared_address is regex('^[0-9]+([.][0-9]+){3}/[0-9]+$') else ['an address in pgbaton_shared_address, such as 10.0.0.10/24'])
  + ([] if groups['pgbaton'] | length >= 3 else ['three hosts or more in the group pgbaton, so that a majority remains if one fails']) }}
pgbaton_remote_hosts: "{{ groups['pgbaton'] | reject('in', pgbaton_local_hosts) }}"
pgbaton_site_problems: >-
  {{ ([] if pgbaton_local_hosts | length >= 2 else ['there is only one host: add a second one'])
  + ([] if pgbaton_engine == 'streaming' else ['Patroni is not supported with two sites: migrate to the engine streaming first'])
  + (['pgpool-II is not supported with two sites: unset pgbaton_pgpool'] if pgbaton_pgpool | bool else [])
  + (['pgbaton_etcd_hosts or pgbaton_kafka_hosts has a host of the other site: set these variables for each site']
  if (pgbaton_etcd_hosts + pgbaton_kafka_hosts) | intersect(pgbaton_remote_hosts) else [])
  + (['pgbaton_shared_address is also used at the other site: give each site its own']
  if pgbaton_shared_address and pgbaton_shared_address == hostvars[pgbaton_remote_hosts[0]].pgbaton_shared_address | default('') else []) }}
# The command that creates the certificate authority (CA). It prints the private key, followed by the certificate.
pgbaton_new_authority: >-
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 7300
  -subj '/CN=pgbaton {{ pgbaton_cluster }}' -keyout /dev/stdout 2>/dev/null
