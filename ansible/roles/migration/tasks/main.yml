---
- name: Check whether Patroni is configured
  ansible.builtin.stat:
    path: /etc/patroni/config.yml
  register: migration_patroni

- name: Read how systemd stops Patroni
  ansible.builtin.command:
    argv: [systemctl, show, --property=KillMode, --property=ActiveState, patroni.service]
  register: migration_agent
  changed_when: false
  check_mode: false

- name: Check the requirements of the migration
  ansible.builtin.assert:
    that:
      - migration_patroni.stat.exists
      - "'KillMode=process' in migration_agent.stdout_lines or 'ActiveState=active' not in migration_agent.stdout_lines"
      - pgbaton_postgres_version | int >= 16
      - not pgbaton_backups
      - not ansible_check_mode
    fail_msg: >-
      This playbook needs PostgreSQL 16 or later, hosts that were installed with pgbaton_engine: patroni, and KillMode=process in
      Patroni's unit. pgbaton_backups must not be set, and --check is not supported.
    quiet: true
  any_errors_fatal: true

- name: Migrate the cluster
  ansible.builtin.include_tasks:
    file: "{{ 'to_patroni' if pgbaton_engine == 'patroni' else 'from_patroni' }}.yml"
