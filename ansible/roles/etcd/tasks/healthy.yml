---
- name: Wait until etcd is healthy
  ansible.builtin.command:
    argv: [sh, -ec, "{{ etcd_client }} --endpoints={{ etcd_scheme }}://{{ pgbaton_host_address }}:2379 endpoint health"]
  register: etcd_health
  until: etcd_health.rc == 0
  retries: 60
  delay: 1
  changed_when: false
  when: not ansible_check_mode
