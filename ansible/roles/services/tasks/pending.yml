---
- name: Count the PostgreSQL settings with a pending restart
  ansible.builtin.command:
    argv: [psql, --no-psqlrc, --tuples-only, --no-align, --command, select count(*) from pg_settings where pending_restart]
  become: true
  become_user: postgres
  register: services_pending
  changed_when: false
  check_mode: false

# The playbook does not restart PostgreSQL itself, because the clients do not use PgBouncer yet and would lose their connections.
- name: Report that PostgreSQL needs a restart
  ansible.builtin.debug:
    msg: >-
      Some PostgreSQL settings take effect only after a restart. Point all clients at PgBouncer (port 6432), and then run 'pgbaton restart'
      on one host. No statement fails for clients that use PgBouncer.
  run_once: true
  when: ansible_play_hosts | map('extract', hostvars) | map(attribute='services_pending.stdout') | map('int') | sum > 0
