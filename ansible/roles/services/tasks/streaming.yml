---
# From now on, "pgbaton node prepare" runs before each start of PostgreSQL, so that an old primary comes back as a standby.
- name: Add pgbaton node prepare to PostgreSQL's unit
  ansible.builtin.import_tasks: prepare.yml

- name: Set up a new host as a standby
  ansible.builtin.include_tasks: clone.yml
  when: not postgres_has_data.stat.exists and postgres_led and services_cloned is undefined

- name: Check for PostgreSQL settings that need a restart
  ansible.builtin.include_tasks: pending.yml
  when: pgbaton_take_over
