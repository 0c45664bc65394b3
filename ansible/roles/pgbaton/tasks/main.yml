---
- name: Refuse what does not fit together
  ansible.builtin.assert:
    that: pgbaton_engine == 'streaming' or not pgbaton_backups
    fail_msg: pgbaton takes no backups of what Patroni runs. Leave pgbaton_backups out, and keep backups of your own.
    quiet: true

- name: Refuse a watchdog that lacks something
  ansible.builtin.assert:
    that: pgbaton_watchdog_lacks | length == 0
    fail_msg: pgbaton_pgpool_watchdog needs {{ pgbaton_watchdog_lacks | join(', and ') }}.
    quiet: true
  when: pgbaton_pgpool_watchdog | bool
  run_once: true

- name: Refuse names that pgbaton does not take
  ansible.builtin.assert:
    that: inventory_hostname is regex('^[A-Za-z0-9]([A-Za-z0-9._-]{0,52}[A-Za-z0-9])?$')
    fail_msg: >-
      Call {{ inventory_hostname }} otherwise in the inventory, with at most 54 letters, digits, hyphens, dots and underscores, and put its
      address into ansible_host.
    quiet: true

- name: Let the other hosts know where this one is
  ansible.builtin.set_fact:
    pgbaton_host_address: "{{ pgbaton_address | default(ansible_host | default(inventory_hostname)) }}"
    pgbaton_host_region: "{{ region | default('default') }}"

- name: Look whether pgbaton is there
  ansible.builtin.stat:
    path: /usr/bin/pgbaton
  register: pgbaton_there

- name: Say why check mode ends here
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} is reached, and its variables fit together. The rest cannot be checked before the playbook has
      installed something here.
  when: ansible_check_mode and not pgbaton_there.stat.exists

- name: End check mode on a bare host
  ansible.builtin.meta: end_host
  when: ansible_check_mode and not pgbaton_there.stat.exists

- name: Make or read the secrets
  ansible.builtin.import_tasks: secrets.yml

- name: Name the sources of packages
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/apt/sources.list.d/pgbaton.list
    written_text: "{{ pgbaton_apt_sources | join('\n') }}\n"
  when: pgbaton_apt_sources | length > 0

- name: Bring pgbaton's packages along
  ansible.builtin.include_tasks: packages.yml
  when: pgbaton_packages != ''

- name: Read the lists of packages
  ansible.builtin.apt:
    update_cache: true
  changed_when: false

# This task does not upgrade the packages, which would affect all hosts at once. The upgrade playbook does that one host at a time.
- name: Install pgbaton
  ansible.builtin.apt:
    name: [pgbaton, pgbaton-services]
    install_recommends: false

- name: Look whether the packages are as new as this playbook
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/pgbaton@health-monitor.service.d/10-passwords.conf
  register: pgbaton_new_enough

- name: Refuse older ones
  ansible.builtin.assert:
    that: pgbaton_new_enough.stat.exists or ansible_check_mode
    fail_msg: >-
      The packages of pgbaton on {{ inventory_hostname }} are older than this playbook. Put the new ones where apt finds them, or name their
      folder in pgbaton_packages, and run
      pgbaton.cluster.upgrade first: it replaces them host by host.
    quiet: true

- name: Have systemd start again what ends, however often
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/systemd/system/{{ item }}.service.d/restart.conf"
    written_text: "# Written by Ansible.\n[Unit]\nStartLimitIntervalSec=0\n{{ '' if item == 'patroni' else '[Service]\nRestart=always\nRestartSec=1\n' }}"
    written_notify: Reload systemd
  loop: "{{ pgbaton_units }}"

- name: Give the host a certificate
  ansible.builtin.import_tasks: certificates.yml

# Leases, timeouts and backups depend on the clock. An existing time synchronization service is kept.
- name: Look for what keeps time
  ansible.builtin.command:
    argv: [systemctl, is-active, systemd-timesyncd, chrony, ntpsec, openntpd]
  register: pgbaton_clock
  changed_when: false
  failed_when: false
  check_mode: false

- name: Keep time
  ansible.builtin.apt:
    name: chrony
    install_recommends: false
  when: "'active' not in pgbaton_clock.stdout_lines"
