---
# Use include_role, not import_role. Otherwise the postgres role's handlers would inherit this role's conditions, even in clusters without
# Patroni.
- name: Install PostgreSQL
  ansible.builtin.include_role:
    name: pgbaton.cluster.postgres
    tasks_from: install
    public: true

- name: Read the size of the disk
  ansible.builtin.include_role:
    name: pgbaton.cluster.postgres
    tasks_from: disk

- name: Install Patroni
  ansible.builtin.apt:
    name: [patroni, python3-etcd]
    install_recommends: false

- name: Configure Patroni
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/patroni/config.yml
    written_text: "{{ lookup('ansible.builtin.template', 'patroni.yml.j2') }}"
    written_owner: postgres
    written_mode: "0600"
    written_notify: Reload Patroni
