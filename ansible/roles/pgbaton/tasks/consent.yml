---
- name: Check whether PgBouncer has the configuration of a version before 0.8.0
  ansible.builtin.shell:
    cmd: >-
      grep -q '^; Written by Ansible' /etc/pgbouncer/pgbouncer.ini && ! grep -q ^auth_hba_file /etc/pgbouncer/pgbouncer.ini
      && ss --no-header --tcp --numeric state established sport = :6432
  register: pgbaton_earlier_pool
  changed_when: false
  failed_when: false
  check_mode: false

- name: Record whether PgBouncer admits clients from any address
  ansible.builtin.set_fact:
    pgbaton_pool_admits_all: "{{ pgbaton_earlier_pool.rc == 0 }}"

# The connections of this moment cannot show that no client would be locked out.
- name: Stop before a change that can lock clients out
  ansible.builtin.assert:
    that: not pgbaton_pool_admits_all or pgbaton_restrict_pools | bool
    fail_msg: >-
      PgBouncer admits any address and any role now. It will restart, and then admit only what pg_hba.conf admits, and no superuser.
      {{ 'Clients will need TLS, unless you set pgbaton_require_tls to false.' if pgbaton_require_tls | bool else '' }}
      Make pgbaton_clients, which is {{ pgbaton_clients | join(', ') or 'empty' }}, cover all clients of port 6432; these are connected now:
      {{ pgbaton_earlier_pool.stdout | regex_findall('(?m)(\S+):\d+ *$') | unique | sort | join(', ') or 'none' }}.
      Follow the steps for 0.8.0 in CHANGELOG.md, and run the playbook once with -e pgbaton_restrict_pools=true.
    quiet: true
  any_errors_fatal: true
