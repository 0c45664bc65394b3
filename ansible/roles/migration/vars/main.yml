---
migration_unit: "postgresql@{{ pgbaton_postgres_version }}-main.service"
migration_data: "/var/lib/postgresql/{{ pgbaton_postgres_version }}/main"
migration_settings: "/etc/postgresql/{{ pgbaton_postgres_version }}/main"
migration_from: [pgbaton, migrate, from-patroni, --cluster, "{{ pgbaton_cluster }}", --author, ansible]
migration_to: [pgbaton, migrate, to-patroni, --cluster, "{{ pgbaton_cluster }}", --author, ansible]
