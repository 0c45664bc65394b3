---
- name: Check that pgbaton_backups is not used with Patroni
  ansible.builtin.assert:
    that: pgbaton_engine == 'streaming' or not pgbaton_backups
    fail_msg: pgbaton does not back up clusters that Patroni manages. Unset pgbaton_backups, and set up your own backups.
    quiet: true

- name: Check that pgbaton_restore has a repository
  ansible.builtin.assert:
    that: pgbaton_backups | length > 0 and not pgbaton_take_over
    fail_msg: pgbaton_restore needs the lost cluster's pgbaton_backups and pgbaton_cluster, and cannot be combined with pgbaton_take_over.
    quiet: true
  when: pgbaton_restore | bool
  run_once: true

- name: Check the requirements of the pgpool-II watchdog
  ansible.builtin.assert:
    that: pgbaton_watchdog_lacks | length == 0
    fail_msg: pgbaton_pgpool_watchdog needs {{ pgbaton_watchdog_lacks | join(', and ') }}.
    quiet: true
  when: pgbaton_pgpool_watchdog | bool
  run_once: true

- name: Check that the inventory host name is a valid node name
  ansible.builtin.assert:
    that: inventory_hostname is regex('^[A-Za-z0-9]([A-Za-z0-9._-]{0,52}[A-Za-z0-9])?$')
    fail_msg: >-
      {{ inventory_hostname }} is not a valid node name. Rename the host in the inventory, and put its address in ansible_host. A name has at
      most 54 letters, digits, hyphens, dots and underscores, and begins and ends with a letter or digit.
    quiet: true

- name: Determine the hosts' addresses and sites
  ansible.builtin.import_tasks: hosts.yml

- name: Check the requirements of two sites
  ansible.builtin.include_tasks: sites.yml
  when: pgbaton_two_sites

- name: Check that etcd survives the loss of a host
  ansible.builtin.assert:
    that: pgbaton_etcd_hosts | unique | length >= 3 or pgbaton_accept_fragile_etcd | bool
    fail_msg: >-
      etcd would run only on {{ pgbaton_etcd_hosts | join(' and ') }}, so there would be no failover after the loss of one host.
      Use three or more hosts for it, or set pgbaton_accept_fragile_etcd to true.
    quiet: true

# A new host learns from the others whether etcd and the database already exist.
- name: Check that --limit selects whole sites
  ansible.builtin.assert:
    that: pgbaton_local_hosts | difference(ansible_play_hosts_all) | length == 0
    fail_msg: The hosts {{ pgbaton_local_hosts | join(', ') }} must be configured together. Omit --limit, or name all of them.
    quiet: true

- name: Check whether pgbaton is installed
  ansible.builtin.stat:
    path: /usr/bin/pgbaton
  register: pgbaton_there

- name: Report that check mode cannot continue without pgbaton installed
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} is reachable, and its variables are consistent. The remaining tasks cannot be checked until the playbook has
      installed pgbaton on this host.
  when: ansible_check_mode and not pgbaton_there.stat.exists

- name: End check mode on a host without pgbaton
  ansible.builtin.meta: end_host
  when: ansible_check_mode and not pgbaton_there.stat.exists

- name: Check that no client is locked out unasked
  ansible.builtin.import_tasks: consent.yml

- name: Generate or load the secrets
  ansible.builtin.import_tasks: secrets.yml

- name: Configure the apt sources
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/apt/sources.list.d/pgbaton.list
    written_text: "{{ pgbaton_apt_sources | join('\n') }}\n"
  when: pgbaton_apt_sources | length > 0

- name: Copy the pgbaton packages to the host
  ansible.builtin.include_tasks: packages.yml
  when: pgbaton_packages != ''

- name: Update the apt cache
  ansible.builtin.apt:
    update_cache: true
  changed_when: false

# This task does not upgrade the packages, which would affect all hosts at once. The upgrade playbook does that one host at a time.
- name: Install pgbaton
  ansible.builtin.apt:
    name: [pgbaton, pgbaton-services]
    install_recommends: false

- name: Check whether the pgbaton packages are recent enough for this playbook
  ansible.builtin.stat:
    path: /usr/lib/postgresql/17/lib/pgbaton_commit_guard.so
  register: pgbaton_new_enough

- name: Fail if the pgbaton packages are too old
  ansible.builtin.assert:
    that: pgbaton_new_enough.stat.exists or ansible_check_mode
    fail_msg: >-
      The pgbaton packages on {{ inventory_hostname }} are older than this playbook. Make the new packages available to apt, or set
      pgbaton_packages to their directory. Then run the playbook pgbaton.cluster.upgrade, which upgrades one host at a time, before this one.
    quiet: true

- name: Configure systemd to restart failed services without a limit
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/systemd/system/{{ item }}.service.d/restart.conf"
    written_text: |
      # Written by Ansible.
      [Unit]
      StartLimitIntervalSec=0
      {% if item != 'patroni' %}
      [Service]
      Restart=always
      RestartSec=1
      RestartSteps=5
      RestartMaxDelaySec=10
      {% endif %}
    written_notify: Reload systemd
  loop: "{{ pgbaton_units }}"

- name: Set up the host's TLS certificate
  ansible.builtin.import_tasks: certificates.yml

# Leases, timeouts and backups depend on the clock. An existing time synchronization service is kept.
- name: Check for a running time synchronization service
  ansible.builtin.command:
    argv: [systemctl, is-active, systemd-timesyncd, chrony, ntpsec, openntpd]
  register: pgbaton_clock
  changed_when: false
  failed_when: false
  check_mode: false

- name: Install chrony for time synchronization
  ansible.builtin.apt:
    name: chrony
    install_recommends: false
  when: "'active' not in pgbaton_clock.stdout_lines"
