---
- name: Check whether this host is the primary
  ansible.builtin.command:
    argv: [psql, --no-psqlrc, --tuples-only, --no-align, --command, select pg_is_in_recovery()]
  become: true
  become_user: postgres
  register: postgres_recovery
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check whether the grants are current and the database exists
  ansible.builtin.command:
    argv:
      - psql
      - --no-psqlrc
      - --tuples-only
      - --no-align
      - --command
      - >-
        select coalesce(obj_description(to_regnamespace('pgbaton'), 'pg_namespace'), '')
        || (select count(*) from pg_database where datname = '{{ pgbaton_database }}')
  become: true
  become_user: postgres
  register: postgres_known
  changed_when: false
  when: postgres_recovery.stdout == 'f'
  check_mode: false

- name: Read pgbaton's grant scripts
  ansible.builtin.command:
    cmd: >-
      cat /usr/share/pgbaton/grants{{ '-patroni' if pgbaton_engine == 'patroni' }}.sql /usr/share/pgbaton/grants-pool.sql
      {{ '/usr/share/pgbaton/grants-backup.sql' if pgbaton_backups }}
  register: postgres_grants
  changed_when: false
  check_mode: false
  when: postgres_recovery.stdout == 'f'

- name: Create the roles and the database, and apply the grants
  ansible.builtin.command:
    argv: [psql, --no-psqlrc, --quiet, --set=ON_ERROR_STOP=1]
    stdin: "{{ lookup('ansible.builtin.template', 'roles.sql.j2') }}"
  vars:
    postgres_version_of_grants: "grants {{ (postgres_grants.stdout ~ pgbaton_auth_password) | hash('sha256') }}"
  become: true
  become_user: postgres
  when:
    - postgres_recovery.stdout == 'f'
    - postgres_known.stdout != postgres_version_of_grants ~ '1'
  changed_when: true
  no_log: true
