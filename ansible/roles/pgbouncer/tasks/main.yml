---
- name: Install PgBouncer
  ansible.builtin.apt:
    name: pgbouncer
    install_recommends: false

# The pool-configurator replaces its configuration fragment in this directory, and PgBouncer reads it.
- name: Create the directory for the pool-configurator's PgBouncer fragment
  ansible.builtin.file:
    path: /etc/pgbouncer/pgbaton
    state: directory
    owner: pgbaton
    group: postgres
    mode: "0755"

- name: Create an empty PgBouncer database list if there is none
  ansible.builtin.copy:
    dest: "/etc/pgbouncer/pgbaton/{{ inventory_hostname }}.ini"
    content: "[databases]\n"
    owner: pgbaton
    mode: "0644"
    force: false

- name: Create the systemd drop-in directory for PgBouncer
  ansible.builtin.file:
    path: /etc/systemd/system/pgbouncer.service.d
    state: directory
    mode: "0755"

# PostgreSQL's runtime directory does not exist yet when PgBouncer starts at boot.
- name: Give PgBouncer its own runtime directory
  ansible.builtin.copy:
    dest: /etc/systemd/system/pgbouncer.service.d/pgbaton.conf
    content: |
      # Written by Ansible.
      [Service]
      RuntimeDirectory=pgbouncer
      Restart=always
      RestartSec=1
    mode: "0644"
  notify: Restart PgBouncer

# A client that a pool rejects does not try the next address, so a new host of a running cluster opens its pool last.
- name: Determine whether this host joins a running cluster
  ansible.builtin.set_fact:
    pgbouncer_opens_last: >-
      {{ pgbaton_engine == 'streaming' and not postgres_has_data.stat.exists
      and pgbaton_local_hosts | map('extract', hostvars) | selectattr('postgres_asks.stat.exists', 'true') | list | length > 0 }}

# An earlier installation is changed in restrict.yml, once its pools have the database postgres.
- name: Configure and start PgBouncer
  ansible.builtin.include_tasks: configure.yml
  when: not pgbaton_pool_admits_all and not pgbouncer_opens_last
