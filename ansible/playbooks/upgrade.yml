---
# Upgrades the packages of pgbaton, then those of PostgreSQL, one host at a time. Clients can keep writing.
- name: Upgrade pgbaton
  hosts: pgbaton
  gather_facts: false
  become: true
  serial: 1
  tasks:
    - name: Copy the new pgbaton packages to the host
      ansible.builtin.include_role:
        name: pgbaton.cluster.pgbaton
        tasks_from: packages
      when: pgbaton_packages | default('') != ''

    - name: Upgrade the installed pgbaton packages
      ansible.builtin.apt:
        name: [pgbaton, pgbaton-services, pgbaton-kafka]
        state: latest # noqa package-latest
        only_upgrade: true
        update_cache: true
        dpkg_options: force-confold

    - name: Wait until all standbys are streaming
      ansible.builtin.include_role:
        name: pgbaton.cluster.upgrade
        tasks_from: ready

- name: Upgrade PostgreSQL on the standbys
  hosts: pgbaton
  gather_facts: false
  become: true
  serial: 1
  roles:
    - role: pgbaton.cluster.upgrade

- name: Switch over and upgrade PostgreSQL on the former primary
  hosts: pgbaton
  gather_facts: false
  become: true
  serial: 1
  roles:
    - role: pgbaton.cluster.upgrade
      upgrade_primary: true
