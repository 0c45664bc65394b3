---
- name: Restart PgBouncer
  ansible.builtin.systemd_service:
    name: pgbouncer.service
    state: restarted
    daemon_reload: true
  throttle: 1

- name: Reload PgBouncer
  ansible.builtin.systemd_service:
    name: pgbouncer.service
    state: reloaded

- name: Restart the service that copies pg_hba.conf
  ansible.builtin.systemd_service:
    name: pgbaton-pool-rules.service
    state: restarted
    daemon_reload: true
