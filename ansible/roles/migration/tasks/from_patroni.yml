---
- name: Prepare the hosts while Patroni still manages the cluster
  ansible.builtin.import_tasks: prepare.yml

- name: Check that every host is prepared
  ansible.builtin.assert:
    that: ansible_play_hosts | length == groups['pgbaton'] | length
    fail_msg: The migration was not started, because it needs every host. Fix the errors above, and run the playbook without --limit.
    quiet: true

# From here until the cluster is adopted, there is no automatic failover.
- name: Pause Patroni, and wait until its agents may be stopped
  ansible.builtin.command:
    argv: "{{ migration_from + ['--json', '--wait=3s'] }}"
  register: migration_started
  until: migration_started.rc != 3 or (migration_started.stdout | from_json).phase in ['GUARDED', 'PGBATON']
  retries: 30
  delay: 1
  failed_when: migration_started.rc not in [0, 3]
  changed_when: migration_started.rc == 3
  run_once: true

- name: Stop and disable Patroni
  ansible.builtin.systemd_service:
    name: patroni.service
    state: stopped
    enabled: false

- name: Wait until pgbaton has adopted the cluster
  ansible.builtin.command:
    argv: "{{ migration_from + ['--wait=2m'] }}"
  changed_when: false
  run_once: true

- name: Move the running server into PostgreSQL's own unit
  ansible.builtin.script:
    cmd: unit.sh attach {{ pgbaton_postgres_version }}
  register: migration_attached
  changed_when: "'changed' in migration_attached.stdout"

- name: Mask Patroni
  ansible.builtin.systemd_service:
    name: patroni.service
    masked: true

# Patroni removes these lines when it writes its files again.
- name: Make the server read the files that the playbook site manages
  ansible.builtin.lineinfile:
    path: "{{ migration_data }}/{{ item.file }}"
    line: "{{ item.line }}"
    insertbefore: "{{ item.before | default(omit) }}"
  loop:
    - { file: postgresql.conf, line: "include_dir = '{{ migration_settings }}/conf.d'" }
    - { file: pg_hba.conf, line: "include {{ migration_settings }}/pg_hba.conf", before: BOF }

- name: Reload PostgreSQL
  ansible.builtin.systemd_service:
    name: "{{ migration_unit }}"
    state: reloaded
  changed_when: false
