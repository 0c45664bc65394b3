---
- name: Check for a newer PostgreSQL package
  ansible.builtin.command:
    argv: [apt-cache, policy, "{{ upgrade_package }}"]
  environment:
    LC_ALL: C.UTF-8
  register: upgrade_versions
  changed_when: false

- name: Check the cluster status
  ansible.builtin.import_tasks: ready.yml

- name: Upgrade PostgreSQL on this host
  vars:
    upgrade_is_primary: "{{ (upgrade_status.stdout | from_json).topology.primary == inventory_hostname }}"
    upgrade_installed: "{{ upgrade_versions.stdout | regex_search('Installed: (\\S+)', '\\1') | first }}"
    upgrade_candidate: "{{ upgrade_versions.stdout | regex_search('Candidate: (\\S+)', '\\1') | first }}"
  when:
    - upgrade_installed != upgrade_candidate
    - upgrade_primary or not upgrade_is_primary
  block:
    - name: Switch over to another node before upgrading the primary
      ansible.builtin.command:
        argv: [pgbaton, switchover, --author, upgrade of PostgreSQL]
      changed_when: true
      when: upgrade_is_primary

    # The switchover returns before the old primary is rewound, which needs the programs that the upgrade replaces.
    # An imported task would overwrite upgrade_status even if it is skipped.
    - name: Wait until the old primary is a standby
      ansible.builtin.include_tasks: ready.yml
      vars:
        upgrade_wait_seconds: 86400
      when: upgrade_is_primary

    # Upgrading the package restarts PostgreSQL, unless Patroni manages it.
    - name: Upgrade the PostgreSQL package
      ansible.builtin.apt:
        name: "{{ upgrade_package }}"
        state: latest # noqa package-latest
        install_recommends: false
        allow_change_held_packages: true

    - name: Put the PostgreSQL package on hold again
      ansible.builtin.dpkg_selections:
        name: "{{ upgrade_package }}"
        selection: hold

    - name: Restart PostgreSQL through Patroni
      ansible.builtin.command:
        argv:
          [patronictl, --config-file, /etc/patroni/config.yml, restart, --force, "{{ pgbaton_cluster | default('main') }}", "{{ inventory_hostname }}"]
      become: true
      become_user: postgres
      changed_when: true
      when: pgbaton_engine | default('streaming') == 'patroni'

    - name: Wait for PostgreSQL after the upgrade
      ansible.builtin.import_tasks: ready.yml
