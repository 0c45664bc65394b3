---
galaxy_info:
  author: the developers of pgbaton
  description: Run an etcd member on each host in pgbaton_etcd_hosts
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies:
  - role: pgbaton.cluster.pgbaton
