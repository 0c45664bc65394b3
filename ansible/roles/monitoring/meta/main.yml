---
galaxy_info:
  author: the developers of pgbaton
  description: Write the Prometheus scrape targets, and optionally install a monitoring agent
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies:
  - role: pgbaton.cluster.pgbaton
