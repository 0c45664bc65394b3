---
- name: Create pgbaton's control role, and apply the grants
  ansible.builtin.include_role:
    name: pgbaton.cluster.postgres
    tasks_from: roles

- name: Allow the coordinators to restart PostgreSQL over SSH
  ansible.builtin.include_role:
    name: pgbaton.cluster.services
    tasks_from: restart

# As long as Patroni manages the cluster, this keeps PostgreSQL's own unit from starting.
- name: Run pgbaton node prepare before each start of PostgreSQL
  ansible.builtin.include_role:
    name: pgbaton.cluster.services
    tasks_from: prepare

- name: Create the configuration directory for PostgreSQL's own unit
  ansible.builtin.file:
    path: "{{ migration_settings }}/conf.d"
    state: directory
    owner: postgres
    group: postgres
    mode: "0755"

# The server keeps reading the files in its data directory, so that Patroni can take it over again without a restart.
- name: Write the configuration for PostgreSQL's own unit
  ansible.builtin.copy:
    dest: "{{ migration_settings }}/{{ item.key }}"
    content: "{{ item.value }}"
    force: false
    owner: postgres
    group: postgres
    mode: "0644"
  loop:
    - { key: start.conf, value: "manual\n" }
    - { key: pg_hba.conf, value: "# Included by pg_hba.conf in the data directory.\n" }
    - key: postgresql.conf
      value: |
        data_directory = '{{ migration_data }}'
        include_if_exists = '{{ migration_data }}/postgresql.conf'
  loop_control:
    label: "{{ item.key }}"

- name: Reload the systemd configuration
  ansible.builtin.meta: flush_handlers
