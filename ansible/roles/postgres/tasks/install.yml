---
- name: Install postgresql-common
  ansible.builtin.apt:
    name: postgresql-common
    install_recommends: false

# By default, installing the package would create and start a database cluster.
- name: Configure the defaults of pg_createcluster
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/postgresql-common/createcluster.conf
    written_text: |
      # Written by Ansible.
      create_main_cluster = false
      add_include_dir = 'conf.d'
      initdb_options = '--data-checksums --encoding=UTF8 --locale=C.UTF-8'

- name: Install PostgreSQL
  ansible.builtin.apt:
    name: "postgresql-{{ pgbaton_postgres_version }}"
    install_recommends: false

# Upgrading the package restarts the server, which must not happen on all hosts at once.
- name: Hold the PostgreSQL package to prevent unplanned upgrades
  ansible.builtin.dpkg_selections:
    name: "postgresql-{{ pgbaton_postgres_version }}"
    selection: hold

- name: Write the .pgpass file for replication and for PgBouncer
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /var/lib/postgresql/.pgpass
    written_text: |
      *:*:*:pgbaton_repl:{{ pgbaton_secrets.replication }}
      *:6432:pgbouncer:pgbaton_pool:{{ pgbaton_secrets.pool }}
      *:6432:postgres:pgbaton_auth:{{ pgbaton_auth_password }}
    written_owner: postgres
    written_mode: "0600"
