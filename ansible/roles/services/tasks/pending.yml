---
- name: Ask whether a setting waits for a restart
  ansible.builtin.command:
    argv: [psql, --no-psqlrc, --tuples-only, --no-align, --command, select count(*) from pg_settings where pending_restart]
  become: true
  become_user: postgres
  register: services_pending
  changed_when: false
  check_mode: false

# The playbook does not restart PostgreSQL itself, because the clients do not use PgBouncer yet and would lose their connections.
- name: Say what is left to do
  ansible.builtin.debug:
    msg: >-
      Some settings of PostgreSQL wait for a restart. Let all clients connect to PgBouncer, at port 6432, and run 'pgbaton restart'
      on one host: nobody loses a statement then.
  run_once: true
  when: groups['pgbaton'] | map('extract', hostvars) | map(attribute='services_pending.stdout') | map('int') | sum > 0
