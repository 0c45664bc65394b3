---
pgbaton_packages_new: "{{ query('ansible.builtin.fileglob', pgbaton_packages ~ '/*.deb') }}"
pgbaton_certificates: /etc/pgbaton/tls
# The systemd units of third-party software on this host.
pgbaton_units: >-
  {{ ['pgbouncer'] + (['etcd'] if inventory_hostname in pgbaton_etcd_hosts else []) + (['patroni'] if pgbaton_engine == 'patroni' else [])
  + (['pgpool2'] if pgbaton_pgpool else []) + (['pgbackrest'] if pgbaton_backups else []) + (['haproxy'] if pgbaton_haproxy else [])
  + (['keepalived'] if pgbaton_shared_address and not pgbaton_pgpool_watchdog | bool else []) }}
pgbaton_watchdog_lacks: >-
  {{ ([] if pgbaton_pgpool | bool else ['pgbaton_pgpool: true'])
  + ([] if pgbaton_shared_address is regex('^[0-9]+([.][0-9]+){3}/[0-9]+$') else ['an address in pgbaton_shared_address, such as 10.0.0.10/24'])
  + ([] if groups['pgbaton'] | length >= 3 else ['three hosts or more in the group pgbaton, so that a majority remains if one fails']) }}
# The command that creates the certificate authority (CA). It prints the private key, followed by the certificate.
pgbaton_new_authority: >-
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 7300
  -subj '/CN=pgbaton {{ pgbaton_cluster }}' -keyout /dev/stdout 2>/dev/null
