---
galaxy_info:
  author: the developers of pgbaton
  description: Upgrade PostgreSQL to a newer minor version on one host of a cluster
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies: []
