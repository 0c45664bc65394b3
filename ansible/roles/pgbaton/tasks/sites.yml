---
- name: Check the names of the sites
  ansible.builtin.assert:
    that: pgbaton_sites | length == 2 and pgbaton_sites | map('string') | reject('regex', '^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$') | length == 0
    fail_msg: >-
      The hosts have these values of pgbaton_site: {{ pgbaton_sites | map('to_json') | join(', ') }}. Give every host one of two names,
      which consist of lower-case letters, digits and hyphens.
    quiet: true
  run_once: true

- name: Check the variables of each site
  ansible.builtin.assert:
    that: pgbaton_site_problems | length == 0
    fail_msg: "At site {{ pgbaton_host_site }}, {{ pgbaton_site_problems | join('; ') }}."
    quiet: true
  any_errors_fatal: true
