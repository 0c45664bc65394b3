---
# The clone can take hours, so it does not depend on one SSH connection.
- name: Clone the current primary
  ansible.builtin.command:
    argv:
      - pgbaton
      - node
      - prepare
      - --reclone
      - --node={{ inventory_hostname }}
      - --data={{ services_data }}
      - --bin=/usr/lib/postgresql/{{ pgbaton_postgres_version }}/bin
  async: 604800
  poll: 2
  changed_when: true
  when: not ansible_check_mode

- name: Start PostgreSQL on the new host
  ansible.builtin.systemd_service:
    name: "{{ services_postgres }}"
    enabled: true
    state: started
    daemon_reload: true

- name: Record the clone
  ansible.builtin.set_fact:
    services_cloned: true
