---
galaxy_info:
  author: the developers of pgbaton
  description: Migrate a cluster between Patroni and pgbaton
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies:
  - role: pgbaton.cluster.pgbaton
