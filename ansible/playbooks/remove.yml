---
# Removes pgbaton. The primary and its standbys keep running, and PgBouncer keeps routing to the current primary, but there is no automatic
# failover any more. PgBouncer keeps its last copy of pg_hba.conf.
- name: Remove pgbaton
  hosts: pgbaton
  gather_facts: false
  become: true
  tasks:
    - name: Find the systemd drop-ins that run pgbaton before PostgreSQL starts
      ansible.builtin.find:
        paths: /etc/systemd/system
        patterns: pgbaton.conf
        recurse: true
        contains: ".*node prepare.*"
      register: remove_units

    - name: Remove the drop-ins so that PostgreSQL starts without pgbaton
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: absent
      loop: "{{ remove_units.files }}"
      loop_control:
        label: "{{ item.path }}"

    - name: Reload the systemd configuration
      ansible.builtin.systemd_service:
        daemon_reload: true
      changed_when: false

    # An enabled watchdog is left running, like keepalived, because clients connect to its shared address.
    - name: Remove the pgpool-II watchdog unless pgbaton_pgpool_watchdog is set
      ansible.builtin.include_role:
        name: pgbaton.cluster.watchdog
        tasks_from: absent
      when: not pgbaton_pgpool_watchdog | default(false) | bool

    - name: Check for the timer that saves pgbaton's etcd keys
      ansible.builtin.stat:
        path: /etc/systemd/system/pgbaton-keys.timer
      register: remove_timer

    - name: Stop that timer, and keep the saved files
      ansible.builtin.systemd_service:
        name: pgbaton-keys.timer
        enabled: false
        state: stopped
      when: remove_timer.stat.exists

    - name: Keep the commit guard, which PostgreSQL still loads
      ansible.builtin.command:
        argv: [apt-mark, manual, pgbaton-commit-guard]
      changed_when: false
      # Packages before 0.8.0 do not include it.
      failed_when: false

    - name: Remove the pgbaton packages
      ansible.builtin.apt:
        name: [pgbaton-kafka, pgbaton-services, pgbaton]
        state: absent

    # The certificates are kept, because PostgreSQL, PgBouncer and etcd still use them.
    - name: Remove pgbaton's configuration, passwords and state
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/sudoers.d/pgbaton
        - /etc/systemd/system/pgbaton-pool-rules.service.d
        - /etc/systemd/system/pgbaton-keys.service
        - /etc/systemd/system/pgbaton-keys.timer
        - /etc/pgbaton/gateway-tls
        - /etc/pgbaton/secrets
        - /etc/pgbaton/pgbaton.env
        - /etc/pgbaton/cluster.yaml
        - /var/lib/pgbaton
        - /var/lib/pgbaton-written
        - /etc/apt/sources.list.d/pgbaton-packages.list
        - /var/cache/pgbaton-packages

    - name: Find masked repmgr services
      ansible.builtin.command:
        argv: [systemctl, list-unit-files, --state=masked, --plain, --no-legend, repmgr*.service]
      register: remove_repmgr
      changed_when: false
      failed_when: false

    - name: Unmask the repmgr services so that they can be started again
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        masked: false
      loop: "{{ remove_repmgr.stdout_lines | map('split') | map('first') }}"

    - name: Report that synchronous replication is still enabled
      ansible.builtin.debug:
        msg: >-
          PostgreSQL keeps running, and commits still wait for a synchronous standby. To disable synchronous replication, run this on the
          primary: alter system reset synchronous_standby_names; select pg_reload_conf(). The package pgbaton-commit-guard is kept, and can be
          removed once shared_preload_libraries no longer lists its module.
      run_once: true
