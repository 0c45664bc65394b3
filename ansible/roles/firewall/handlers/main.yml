---
- name: Reload the firewall rules
  ansible.builtin.systemd_service:
    name: pgbaton-firewall.service
    state: reloaded
