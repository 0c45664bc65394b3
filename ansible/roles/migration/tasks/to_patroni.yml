---
- name: Protect the port of Patroni's REST API
  ansible.builtin.include_role:
    name: pgbaton.cluster.firewall

- name: Let Patroni use etcd
  ansible.builtin.include_role:
    name: pgbaton.cluster.etcd
    tasks_from: open

# An agent that starts replaces pg_hba.conf with the list in its configuration.
- name: Update Patroni's configuration
  ansible.builtin.include_role:
    name: pgbaton.cluster.patroni
    tasks_from: configure

- name: Request the migration to Patroni
  ansible.builtin.command:
    argv: "{{ migration_to + ['--wait=0s'] }}"
  register: migration_started
  failed_when: migration_started.rc not in [0, 3]
  changed_when: migration_started.rc == 3
  run_once: true

- name: Start Patroni
  ansible.builtin.systemd_service:
    name: patroni.service
    masked: false
    enabled: true
    state: started

- name: Wait until Patroni performs the failovers
  ansible.builtin.command:
    argv: "{{ migration_to + ['--json', '--wait=3s'] }}"
  register: migration_resumed
  until: migration_resumed.rc != 3 or (migration_resumed.stdout | from_json).phase == 'PATRONI'
  retries: 40
  delay: 1
  failed_when: migration_resumed.rc not in [0, 3]
  changed_when: false
  run_once: true

# The unit keeps its call of pgbaton node prepare, which refuses to start a server that Patroni manages.
- name: Release the running server from PostgreSQL's own unit
  ansible.builtin.script:
    cmd: unit.sh detach {{ pgbaton_postgres_version }}
  register: migration_detached
  changed_when: "'changed' in migration_detached.stdout"

- name: Wait until pgbaton's settings are removed from every node
  ansible.builtin.command:
    argv: "{{ migration_to + ['--wait=2m'] }}"
  changed_when: false
  run_once: true
