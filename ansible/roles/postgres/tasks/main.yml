---
- name: Install PostgreSQL
  ansible.builtin.import_tasks: install.yml

- name: Check whether the PostgreSQL data directory is initialized
  ansible.builtin.stat:
    path: "{{ postgres_data }}/PG_VERSION"
  register: postgres_has_data

- name: Check whether PostgreSQL's unit already runs pgbaton node prepare
  ansible.builtin.stat:
    path: "/etc/systemd/system/{{ postgres_unit }}.d/pgbaton.conf"
  register: postgres_asks

# Once pgbaton manages the cluster (postgres_led), no host initializes its own database: a new host clones the current primary.
# The hosts of a second site always do so.
- name: Determine whether pgbaton manages the cluster, and which host is the initial primary
  ansible.builtin.set_fact:
    postgres_led: "{{ pgbaton_host_site != pgbaton_sites[0] or postgres_checked | selectattr('postgres_asks.stat.exists') | length > 0 }}"
    postgres_first: "{{ (postgres_with_data + groups['pgbaton']) | first }}"
    postgres_hosts_with_data: "{{ postgres_with_data }}"
  vars:
    postgres_checked: "{{ groups['pgbaton'] | map('extract', hostvars) | selectattr('postgres_asks', 'defined') }}"
    postgres_with_data: "{{ postgres_checked | selectattr('postgres_has_data.stat.exists') | map(attribute='inventory_hostname') }}"

# After a takeover, the only copies of the database may be at the site that this run cannot see.
- name: Check that no host outside this run can have the database
  ansible.builtin.assert:
    that: groups['pgbaton'] | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      No database is created, because it may already exist on {{ groups['pgbaton'] | reject('in', ansible_play_hosts) | join(', ') }}.
      Run the playbook on both sites, without --limit, while those hosts are reachable.
    quiet: true
  when: pgbaton_two_sites and postgres_hosts_with_data | length == 0
  run_once: true

- name: Check the backup repository before a database is created
  ansible.builtin.include_tasks: unused.yml
  when: postgres_is_new and pgbaton_backups | length > 0 and not pgbaton_restore | bool

- name: Restore the initial primary's data from the backup repository
  ansible.builtin.include_tasks: restore.yml
  when: postgres_is_restored

- name: Run pg_createcluster, keeping the data directory only on the initial primary
  ansible.builtin.command:
    argv:
      - sh
      - -ec
      - |
        pg_createcluster {{ pgbaton_postgres_version }} main
        {% if (postgres_led or postgres_is_restored or inventory_hostname != postgres_first) and not postgres_has_data.stat.exists %}
        rm -r {{ postgres_data }}
        {% endif %}
    creates: "{{ postgres_settings }}/postgresql.conf"

- name: Move the restored data into place
  ansible.builtin.command:
    argv: [mv, --no-target-directory, "{{ postgres_data }}.restored", "{{ postgres_data }}"]
    creates: "{{ postgres_data }}/PG_VERSION"
  when: postgres_is_restored and inventory_hostname == postgres_first

- name: Measure the file system for the WAL
  ansible.builtin.import_tasks: disk.yml

- name: Write the PostgreSQL configuration
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "{{ postgres_settings }}/conf.d/pgbaton.conf"
    written_text: "{{ lookup('ansible.builtin.template', 'pgbaton.conf.j2') }}"
    written_owner: postgres
    written_notify: Reload PostgreSQL

- name: Write the pg_hba rules for pgbaton and for clients
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "{{ postgres_settings }}/{{ item.file }}"
    written_text: "# Written by Ansible.\n{{ item.lines }}"
    written_owner: postgres
    written_group: postgres
    written_mode: "0640"
    written_notify: Reload PostgreSQL
  loop:
    - { file: pg_hba_pgbaton.conf, lines: "{{ postgres_access }}" }
    - { file: pg_hba_clients.conf, lines: "{{ postgres_client_access }}" }
  loop_control:
    label: "{{ item.file }}"

# Insert this before the existing lines, because PostgreSQL uses the first line that matches.
- name: Include pgbaton's rules in pg_hba.conf
  ansible.builtin.blockinfile:
    path: "{{ postgres_settings }}/pg_hba.conf"
    block: include pg_hba_pgbaton.conf
    marker: "# {mark} written by Ansible for pgbaton"
    insertbefore: BOF
  notify: Reload PostgreSQL

- name: Include the clients' rules in pg_hba.conf
  ansible.builtin.blockinfile:
    path: "{{ postgres_settings }}/pg_hba.conf"
    block: include pg_hba_clients.conf
    marker: "# {mark} written by Ansible for clients"
    insertafter: EOF
  notify: Reload PostgreSQL

- name: Start PostgreSQL on the initial primary
  ansible.builtin.systemd_service:
    name: "{{ postgres_unit }}"
    enabled: true
    state: started
  when: not postgres_led and inventory_hostname == postgres_first

- name: Set up the roles and the database
  ansible.builtin.import_tasks: roles.yml

- name: Clone the initial primary with pg_basebackup
  ansible.builtin.command:
    cmd: >-
      {{ postgres_programs }}/pg_basebackup --pgdata={{ postgres_data }} --write-recovery-conf --checkpoint=fast
      --dbname='host={{ hostvars[postgres_first].pgbaton_host_address }} user=pgbaton_repl application_name={{ inventory_hostname }}'
    creates: "{{ postgres_data }}/PG_VERSION"
  become: true
  become_user: postgres
  when: not postgres_led

- name: Start PostgreSQL on the other hosts
  ansible.builtin.systemd_service:
    name: "{{ postgres_unit }}"
    enabled: true
    state: started
  when: not postgres_led or postgres_has_data.stat.exists

# After a takeover, or if another file overrides pgbaton.conf, the list is elsewhere.
- name: Add the commit guard to the preloaded libraries
  ansible.builtin.command:
    argv:
      - bash
      - -c
      - "{{ lookup('ansible.builtin.file', 'commit-guard.sh') }}"
      - commit-guard.sh
      - "{{ postgres_programs }}"
      - "{{ postgres_settings }}/postgresql.conf"
  become: true
  become_user: postgres
  register: postgres_guard
  changed_when: postgres_guard.stdout != ''
  notify: Reload PostgreSQL
  when: postgres_has_data.stat.exists

# Reload now, so that the primary's pg_hba.conf accepts a new host before that host clones it.
- name: Reload PostgreSQL if its configuration changed
  ansible.builtin.meta: flush_handlers
