---
- name: Install and configure Patroni
  ansible.builtin.import_tasks: configure.yml

- name: Start Patroni
  ansible.builtin.systemd_service:
    name: patroni.service
    enabled: true
    state: started

# Patroni initializes the database on the first node, and the other nodes clone it.
- name: Wait until Patroni has started PostgreSQL
  ansible.builtin.command:
    argv: [psql, --no-psqlrc, --command, select 1]
  become: true
  become_user: postgres
  register: patroni_server
  until: patroni_server.rc == 0
  retries: 120
  delay: 2
  changed_when: false
  when: not ansible_check_mode

- name: Set up the roles and the database
  ansible.builtin.include_role:
    name: pgbaton.cluster.postgres
    tasks_from: roles

- name: Wait until the roles and grants have replicated to the standbys
  ansible.builtin.command:
    argv: [psql, --no-psqlrc, --set=ON_ERROR_STOP=1, --command, "select 'pgbaton'::regnamespace"]
  become: true
  become_user: postgres
  register: patroni_roles
  until: patroni_roles.rc == 0
  retries: 60
  delay: 1
  changed_when: false
  when: not ansible_check_mode

- name: Reload Patroni if its configuration changed
  ansible.builtin.meta: flush_handlers
