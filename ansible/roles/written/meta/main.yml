---
galaxy_info:
  author: the developers of pgbaton
  description: Write a configuration file, keeping the changes that administrators made to it
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies: []
