---
- name: Install pgBackRest
  ansible.builtin.apt:
    name: pgbackrest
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

- name: Make the folder of what the scheduler's unit is given besides
  ansible.builtin.file:
    path: /etc/systemd/system/pgbaton@backup-scheduler.service.d
    state: directory
    mode: "0755"

- name: Let the scheduler reach this host
  ansible.builtin.systemd_service:
    name: pgbackrest.service
    enabled: true
    state: started

# The backup-scheduler's systemd unit may write only to the directories in its ReadWritePaths.
- name: Let the scheduler write into a repository that is a folder
  ansible.builtin.copy:
    dest: /etc/systemd/system/pgbaton@backup-scheduler.service.d/repository.conf
    content: "# Written by Ansible.\n[Service]\nReadWritePaths=-{{ pgbaton_backups['repo1-path'] }}\n"
    mode: "0644"
  when: "'repo1-path' in pgbaton_backups"

- name: Bring pgBackRest up to date
  ansible.builtin.meta: flush_handlers
