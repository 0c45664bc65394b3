---
# These facts come from the inventory alone, so they also cover hosts that are down or excluded by --limit.
- name: Record each host's address, region and site as facts
  ansible.builtin.set_fact:
    pgbaton_host_address: "{{ hostvars[item].pgbaton_address | default(hostvars[item].ansible_host | default(item)) }}"
    pgbaton_host_region: "{{ hostvars[item].region | default('default') }}"
    pgbaton_host_site: "{{ hostvars[item].pgbaton_site | default('') | string }}"
  loop: "{{ groups['pgbaton'] }}"
  delegate_to: "{{ item }}"
  delegate_facts: true
  run_once: true

- name: Record the names of the sites, and the hosts of this host's site
  ansible.builtin.set_fact:
    pgbaton_sites: "{{ pgbaton_site_of_each | unique }}"
    pgbaton_two_sites: "{{ pgbaton_site_of_each | unique | length > 1 }}"
    pgbaton_local_hosts: "{{ groups['pgbaton'] | zip(pgbaton_site_of_each) | selectattr(1, 'eq', pgbaton_host_site) | map('first') }}"
  vars:
    pgbaton_site_of_each: "{{ groups['pgbaton'] | map('extract', hostvars, 'pgbaton_host_site') }}"
