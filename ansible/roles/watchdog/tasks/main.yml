---
- name: Set up the pgpool-II watchdog
  ansible.builtin.include_tasks: present.yml
  when: pgbaton_pgpool_watchdog | bool

- name: Remove the pgpool-II watchdog if it is disabled
  ansible.builtin.include_tasks: absent.yml
  when: not pgbaton_pgpool_watchdog | bool
