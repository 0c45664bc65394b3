---
- name: List the host's interface addresses
  ansible.builtin.command:
    argv: [sh, -c, "ip -oneline address show scope global -temporary | awk '{ print $4 }'"]
  register: pgbouncer_interfaces
  changed_when: false
  check_mode: false

- name: Read the interface addresses from the previous run, for hosts that are unreachable now
  ansible.builtin.command:
    argv: [cat, /etc/pgbouncer/pgbaton-hosts]
  register: pgbouncer_earlier_hosts
  changed_when: false
  failed_when: false
  check_mode: false

- name: Write the hosts that may use the admin console, and their networks
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbouncer/pgbaton-hosts
    written_text: "{{ lookup('ansible.builtin.template', 'pgbaton-hosts.j2') }}"
    written_notify: Restart the service that copies pg_hba.conf

# pgpool-II has no session to spare, and lets only the owner log in.
- name: Configure the service that copies pg_hba.conf
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/systemd/system/pgbaton-pool-rules.service.d/pgbaton.conf
    written_text: |
      # Written by Ansible.
      [Service]
      Environment={{ 'PGPORT=5432 PGUSER=postgres' if pgbaton_pgpool else 'PGHOST=/run/pgbouncer' }}
    written_notify: Restart the service that copies pg_hba.conf

- name: Create the directory for PgBouncer's access rules
  ansible.builtin.file:
    path: /var/lib/pgbaton-pool-rules
    state: directory
    owner: postgres
    group: postgres
    mode: "0755"

# The exit status 2 means that this host's PostgreSQL does not run yet. The service then gets the rules from the primary.
- name: Check that PgBouncer can apply the rules of pg_hba.conf
  ansible.builtin.command:
    argv: [/usr/lib/pgbaton/pool-rules, /etc/pgbouncer/pgbaton-hosts, /var/lib/pgbaton-pool-rules/pg_hba.conf, --once]
  become: true
  become_user: postgres
  register: pgbouncer_rules
  changed_when: false
  failed_when: pgbouncer_rules.rc not in [0, 2]
  when: not ansible_check_mode

- name: Write PgBouncer's userlist.txt
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbouncer/userlist.txt
    written_text: |
      {% if pgbaton_pgpool %}
      "{{ pgbaton_owner }}" "{{ pgbaton_secrets.owner }}"
      "pgbaton_monitor" "{{ pgbaton_secrets.monitor }}"
      {% else %}
      "pgbaton_auth" "{{ pgbaton_auth_password }}"
      {% endif %}
      "pgbaton_pool" "{{ pgbaton_secrets.pool }}"
    written_owner: postgres
    written_mode: "0600"
    written_notify: Reload PgBouncer

# A restart disconnects the clients. It is needed only if PgBouncer runs with the package's settings, or still knows users from a file.
- name: Configure PgBouncer
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbouncer/pgbouncer.ini
    written_text: "{{ lookup('ansible.builtin.template', 'pgbouncer.ini.j2') }}"
    written_owner: postgres
    written_mode: "0640"
    written_notify: "{{ 'Restart PgBouncer' if pgbouncer_earlier_hosts.rc != 0 or pgbaton_pool_admits_all else 'Reload PgBouncer' }}"

- name: Start PgBouncer, and the service that copies pg_hba.conf
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: true
    state: started
  loop: [pgbouncer.service, pgbaton-pool-rules.service]

- name: Reload or restart PgBouncer if its configuration changed
  ansible.builtin.meta: flush_handlers
