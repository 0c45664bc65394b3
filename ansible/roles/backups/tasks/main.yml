---
# The backup-scheduler runs zstd to verify the archived WAL.
- name: Install pgBackRest
  ansible.builtin.apt:
    name: [pgbackrest, zstd]
    install_recommends: false

- name: Configure pgBackRest
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbackrest.conf
    written_text: "{{ lookup('ansible.builtin.template', 'pgbackrest.conf.j2') }}"
    written_owner: postgres
    written_mode: "0640"
    written_notify: Restart pgBackRest

- name: Create the systemd drop-in directory for the backup-scheduler
  ansible.builtin.file:
    path: /etc/systemd/system/pgbaton@backup-scheduler.service.d
    state: directory
    mode: "0755"

- name: Start the pgBackRest TLS server for the backup-scheduler
  ansible.builtin.systemd_service:
    name: pgbackrest.service
    enabled: true
    state: started

# The backup-scheduler's systemd unit may write only to the directories in its ReadWritePaths.
- name: Allow the backup-scheduler to write to the repository directory
  ansible.builtin.copy:
    dest: /etc/systemd/system/pgbaton@backup-scheduler.service.d/repository.conf
    content: "# Written by Ansible.\n[Service]\nReadWritePaths=-{{ pgbaton_backups['repo1-path'] }}\n"
    mode: "0644"
  when: "'repo1-path' in pgbaton_backups"

- name: Restart pgBackRest if its configuration changed
  ansible.builtin.meta: flush_handlers
