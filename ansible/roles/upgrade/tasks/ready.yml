---
- name: Wait until all standbys are streaming
  ansible.builtin.command:
    argv: [pgbaton, status, --json]
  register: upgrade_status
  until: >-
    upgrade_status.rc == 0
    and (upgrade_status.stdout | from_json).nodes | selectattr('state', 'match', 'streaming') | length == groups['pgbaton'] | length - 1
  retries: 90
  delay: 2
  changed_when: false
