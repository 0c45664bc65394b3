---
# Patroni uses etcd's JSON gateway, which rejects the hosts' certificates once authentication is enabled.
- name: Give the hosts access to etcd, and restrict the gateways
  ansible.builtin.command:
    argv: "{{ ['pgbaton', 'etcd-users', '--gateway-of', pgbaton_cluster] + pgbaton_local_hosts }}"
  register: etcd_users
  until: etcd_users.rc == 0 or etcd_may_be_down | default(false)
  retries: 5
  delay: 2
  changed_when: false
  failed_when: etcd_users.rc != 0 and not etcd_may_be_down | default(false)
  when: pgbaton_tls and pgbaton_engine == 'streaming' and not ansible_check_mode
