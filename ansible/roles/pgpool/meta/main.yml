---
galaxy_info:
  author: the developers of pgbaton
  description: Run pgpool-II on each host, between PgBouncer and PostgreSQL
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies:
  - role: pgbaton.cluster.pgbaton
