---
galaxy_info:
  author: the developers of pgbaton
  description: Run HAProxy on each host, with a read-write and a read-only endpoint
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies:
  - role: pgbaton.cluster.pgbaton
