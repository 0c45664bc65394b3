---
# An empty database beside existing backups would hide that the cluster has lost its data.
- name: Read the cluster's stanza in the backup repository
  ansible.builtin.command:
    argv: [pgbackrest, "--stanza={{ pgbaton_cluster }}", --output=json, --log-level-console=error, info]
  become: true
  become_user: postgres
  register: postgres_stanza
  changed_when: false
  check_mode: false
  run_once: true

# pgBackRest reports status 1 for a missing stanza, and 99 for an error.
- name: Check that the repository is readable and has nothing of this cluster
  ansible.builtin.assert:
    that: postgres_used | length == 0
    fail_msg: >-
      {{ 'No database is created until the backup repository can be read. Correct pgbaton_backups: ' ~ postgres_used[0].message
      if postgres_used and postgres_used[0].code == 99
      else 'No host has data, but the backup repository has the stanza ' ~ pgbaton_cluster ~ '. To recover from it, set pgbaton_restore to
      true. To start with an empty database, use another pgbaton_cluster or repository path.' }}
    quiet: true
  vars:
    postgres_used: >-
      {{ (postgres_stanza.stdout | regex_replace('[^ -~]', ' ') | from_json)[0].repo | map(attribute='status') | rejectattr('code', 'eq', 1) }}
  run_once: true
