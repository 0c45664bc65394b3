---
- name: Reload PostgreSQL
  ansible.builtin.systemd_service:
    name: "{{ postgres_unit }}"
    state: reloaded
  # A server that this run created has already started with the new settings.
  when: postgres_has_data.stat.exists
