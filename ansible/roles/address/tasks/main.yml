---
- name: Install keepalived
  ansible.builtin.apt:
    name: keepalived
    install_recommends: false

- name: Install the PgBouncer health check script for keepalived
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/keepalived/pgbaton-pool
    written_text: |
      #!/bin/sh
      # Written by Ansible. Checks PgBouncer's admin console, because queries to a database wait during a failover or switchover.
      PGPASSFILE=/var/lib/postgresql/.pgpass exec psql --no-psqlrc --quiet --output=/dev/null --command='show version' \
          'host=127.0.0.1 port=6432 user=pgbaton_pool dbname=pgbouncer connect_timeout=2'
    written_mode: "0755"

- name: Find the network interface of the host's address
  ansible.builtin.command:
    argv: [ip, -json, -4, address, show, to, "{{ pgbaton_host_address }}"]
  register: address_interfaces
  changed_when: false
  check_mode: false

- name: Configure keepalived
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/keepalived/keepalived.conf
    written_text: "{{ lookup('ansible.builtin.template', 'keepalived.conf.j2') }}"
    written_notify: Restart keepalived

- name: Start keepalived
  ansible.builtin.systemd_service:
    name: keepalived.service
    enabled: true
    state: started
