---
- name: Determine the hosts of this site
  ansible.builtin.include_role:
    name: pgbaton.cluster.pgbaton
    tasks_from: hosts
  when: pgbaton_local_hosts is undefined

# With two sites, the status lists only this site's nodes, so the other site may be down.
- name: Wait until all standbys are streaming
  ansible.builtin.command:
    argv: [pgbaton, status, --json]
  register: upgrade_status
  until: >-
    upgrade_status.rc == 0
    and (upgrade_status.stdout | from_json).nodes | selectattr('state', 'match', 'streaming') | length
    == pgbaton_local_hosts | difference([(upgrade_status.stdout | from_json).topology.primary | default('')]) | length
  retries: "{{ upgrade_wait_seconds | default(180) // 2 }}"
  delay: 2
  changed_when: false
