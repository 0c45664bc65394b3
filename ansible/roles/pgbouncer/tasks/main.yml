---
- name: Install PgBouncer
  ansible.builtin.apt:
    name: pgbouncer
    install_recommends: false

# The pool-configurator replaces its configuration fragment in this directory, and PgBouncer reads it.
- name: Create the directory for the pool-configurator's PgBouncer fragment
  ansible.builtin.file:
    path: /etc/pgbouncer/pgbaton
    state: directory
    owner: pgbaton
    group: postgres
    mode: "0755"
  register: pgbouncer_folder

- name: Create an empty PgBouncer database list if there is none
  ansible.builtin.copy:
    dest: "/etc/pgbouncer/pgbaton/{{ inventory_hostname }}.ini"
    content: "[databases]\n"
    owner: pgbaton
    mode: "0644"
    force: false

# This query fails on a new host, where PostgreSQL is not running yet. The result from any other host is used instead.
- name: Read the password hashes of the client roles from PostgreSQL
  ansible.builtin.command:
    argv:
      - psql
      - --no-psqlrc
      - --tuples-only
      - --no-align
      - --command
      - >-
        select format('"%s" "%s"', replace(rolname, '"', '""'), rolpassword) from pg_authid
        where rolcanlogin and not rolsuper and rolpassword is not null
        and rolname not in ('pgbaton', 'pgbaton_monitor', 'pgbaton_repl'{{ ", '" ~ pgbaton_owner ~ "'" if pgbaton_pgpool }}) order by rolname
  become: true
  become_user: postgres
  register: pgbouncer_secret
  changed_when: false
  failed_when: false
  check_mode: false
  no_log: true

- name: Write PgBouncer's userlist.txt
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbouncer/userlist.txt
    written_text: |
      {{ pgbouncer_users }}
      {% if pgbaton_pgpool %}
      "{{ pgbaton_owner }}" "{{ pgbaton_secrets.owner }}"
      "pgbaton_monitor" "{{ pgbaton_secrets.monitor }}"
      {% endif %}
      "pgbaton_pool" "{{ pgbaton_secrets.pool }}"
    written_owner: postgres
    written_mode: "0600"
    written_notify: Reload PgBouncer

# On the first run, restart PgBouncer, because the package started it with default settings. On later runs only reload it, because a restart
# would disconnect the clients.
- name: Configure PgBouncer
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbouncer/pgbouncer.ini
    written_text: "{{ lookup('ansible.builtin.template', 'pgbouncer.ini.j2') }}"
    written_owner: postgres
    written_mode: "0640"
    written_notify: "{{ 'Restart PgBouncer' if pgbouncer_folder is changed else 'Reload PgBouncer' }}"

- name: Create the systemd drop-in directory for PgBouncer
  ansible.builtin.file:
    path: /etc/systemd/system/pgbouncer.service.d
    state: directory
    mode: "0755"

# PostgreSQL's runtime directory does not exist yet when PgBouncer starts at boot.
- name: Give PgBouncer its own runtime directory and restart policy
  ansible.builtin.copy:
    dest: /etc/systemd/system/pgbouncer.service.d/pgbaton.conf
    content: |
      # Written by Ansible.
      [Service]
      RuntimeDirectory=pgbouncer
      Restart=always
      RestartSec=1
    mode: "0644"
  notify: Restart PgBouncer

- name: Start PgBouncer
  ansible.builtin.systemd_service:
    name: pgbouncer.service
    enabled: true
    state: started

- name: Reload or restart PgBouncer if its configuration changed
  ansible.builtin.meta: flush_handlers
