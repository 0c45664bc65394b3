---
- name: Install HAProxy
  ansible.builtin.apt:
    name: haproxy
    install_recommends: false

- name: List the host's networks, which samenet refers to
  ansible.builtin.command:
    argv: [sh, -c, "ip -oneline address show scope global -temporary | awk '{ print $4 }'"]
  register: haproxy_interfaces
  changed_when: false
  check_mode: false

- name: Configure HAProxy
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/haproxy/haproxy.cfg
    written_text: "{{ lookup('ansible.builtin.template', 'haproxy.cfg.j2') }}"
    written_group: haproxy
    written_mode: "0640"
    written_check: /usr/sbin/haproxy -c -f
    written_notify: Reload HAProxy

- name: Start HAProxy
  ansible.builtin.systemd_service:
    name: haproxy.service
    enabled: true
    state: started
