---
- name: Disable authentication in etcd, because Patroni cannot use it with the hosts' certificates
  ansible.builtin.command:
    argv: [sh, -ec, "{{ etcd_client }} --endpoints={{ etcd_scheme }}://127.0.0.1:2379 auth disable"]
  changed_when: true
  when: pgbaton_tls and inventory_hostname == pgbaton_etcd_hosts | first
