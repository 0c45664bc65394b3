---
- name: Find the repmgr services
  ansible.builtin.command:
    argv: [systemctl, list-units, --all, --plain, --no-legend, repmgr*.service]
  register: services_repmgr
  changed_when: false
  check_mode: false

- name: Stop, disable and mask the repmgr services
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
    masked: true
  loop: "{{ services_repmgr.stdout_lines | map('split') | map('first') | list }}"
