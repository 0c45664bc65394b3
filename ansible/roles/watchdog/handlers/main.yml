---
- name: Reload systemd for the watchdog units
  ansible.builtin.systemd_service:
    daemon_reload: true
