---
# Removes pgbaton. The primary and its standbys keep running, and PgBouncer keeps routing to the current primary, but there is no automatic
# failover any more.
- name: Remove pgbaton
  hosts: pgbaton
  gather_facts: false
  become: true
  tasks:
    - name: Find out which unit asks pgbaton
      ansible.builtin.find:
        paths: /etc/systemd/system
        patterns: pgbaton.conf
        recurse: true
        contains: ".*node prepare.*"
      register: remove_units

    - name: Let PostgreSQL start without asking
      ansible.builtin.file:
        path: "{{ item.path }}"
        state: absent
      loop: "{{ remove_units.files }}"
      loop_control:
        label: "{{ item.path }}"

    - name: Have systemd read that
      ansible.builtin.systemd_service:
        daemon_reload: true
      changed_when: false

    # An enabled watchdog is left running, like keepalived, because clients connect to its shared address.
    - name: Take pgpool-II's watchdog away, unless the variables ask for it
      ansible.builtin.include_role:
        name: pgbaton.cluster.watchdog
        tasks_from: absent
      when: not pgbaton_pgpool_watchdog | default(false) | bool

    - name: Remove the packages
      ansible.builtin.apt:
        name: [pgbaton-kafka, pgbaton-services, pgbaton]
        state: absent

    # The certificates are kept, because PostgreSQL, PgBouncer and etcd still use them.
    - name: Remove what is left
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/sudoers.d/pgbaton
        - /etc/pgbaton/secrets
        - /etc/pgbaton/pgbaton.env
        - /etc/pgbaton/cluster.yaml
        - /var/lib/pgbaton
        - /var/lib/pgbaton-written
        - /etc/apt/sources.list.d/pgbaton-packages.list
        - /var/cache/pgbaton-packages

    - name: Look for a daemon of repmgr that pgbaton has silenced
      ansible.builtin.command:
        argv: [systemctl, list-unit-files, --state=masked, --plain, --no-legend, repmgr*.service]
      register: remove_repmgr
      changed_when: false
      failed_when: false

    - name: Let it be started again
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        masked: false
      loop: "{{ remove_repmgr.stdout_lines | map('split') | map('first') }}"

    - name: Say what stays
      ansible.builtin.debug:
        msg: >-
          PostgreSQL runs on as it is, and commits go on waiting for a standby. Where you do not want that any more, run on the
          primary: alter system reset synchronous_standby_names; select pg_reload_conf()
      run_once: true
