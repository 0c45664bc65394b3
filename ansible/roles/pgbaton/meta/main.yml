---
galaxy_info:
  author: the developers of pgbaton
  description: Set up the secrets, packages and settings that the other roles depend on
  license: Apache-2.0
  min_ansible_version: "2.17"
  platforms:
    - name: Debian
      versions: [trixie]
dependencies: []
