---
- name: Restart pgbaton
  ansible.builtin.systemd_service:
    name: "pgbaton@{{ item }}.service"
    state: restarted
    enabled: true
    daemon_reload: true
  loop: "{{ services_all }}"
  # One host at a time, so that the services on the other hosts can still perform a failover.
  throttle: 1

- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true
