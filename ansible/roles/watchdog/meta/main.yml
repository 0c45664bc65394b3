---
galaxy_info:
  author: the developers of pgbaton
  description: Set up pgpool-II's watchdog, whose leader holds the shared address
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies: []
