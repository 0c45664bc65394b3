---
- name: Wait until PgBouncer can look up passwords on the primary
  ansible.builtin.wait_for:
    path: "/etc/pgbouncer/pgbaton/{{ inventory_hostname }}.ini"
    search_regex: "^postgres = "
    timeout: 60
    msg: Add postgres to the databases of each pool in the cluster file, apply it, and run the playbook again.
  when: not pgbaton_pgpool and not ansible_check_mode

- name: Configure PgBouncer
  ansible.builtin.import_tasks: configure.yml
