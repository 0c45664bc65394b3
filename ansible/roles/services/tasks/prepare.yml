---
- name: Run pgbaton node prepare before each start of PostgreSQL
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/systemd/system/{{ services_postgres }}.d/pgbaton.conf"
    written_text: "{{ lookup('ansible.builtin.template', 'postgresql.conf.j2') }}"
    written_notify: Reload systemd
