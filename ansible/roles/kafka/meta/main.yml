---
galaxy_info:
  author: the developers of pgbaton
  description: Run a Kafka broker for pgbaton's events
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies:
  - role: pgbaton.cluster.pgbaton
