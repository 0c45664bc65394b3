---
# From now on, "pgbaton node prepare" runs before each start of PostgreSQL, so that an old primary comes back as a standby.
- name: Add pgbaton node prepare to PostgreSQL's unit
  ansible.builtin.import_tasks: prepare.yml

- name: Set up a new host as a standby
  when: not postgres_has_data.stat.exists and postgres_led
  block:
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

- name: Check for PostgreSQL settings that need a restart
  ansible.builtin.include_tasks: pending.yml
  when: pgbaton_take_over
