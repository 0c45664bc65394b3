---
- name: Create the home directory of the pgbaton user
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    owner: pgbaton
    group: pgbaton
    mode: "{{ item.mode }}"
  loop:
    - { path: /var/lib/pgbaton, mode: "0755" }
    - { path: /var/lib/pgbaton/.ssh, mode: "0700" }

- name: Generate the coordinator's SSH key
  ansible.builtin.command:
    cmd: ssh-keygen -q -t ed25519 -N '' -C pgbaton@{{ inventory_hostname }} -f /var/lib/pgbaton/.ssh/id_ed25519
    creates: /var/lib/pgbaton/.ssh/id_ed25519
  become: true
  become_user: pgbaton

- name: Read the coordinator's public SSH key
  ansible.builtin.slurp:
    src: /var/lib/pgbaton/.ssh/id_ed25519.pub
  register: services_key

- name: Read the public SSH host key
  ansible.builtin.slurp:
    src: /etc/ssh/ssh_host_ed25519_key.pub
  register: services_host_key

# Manage only a block of this file, because SSH also adds lines to it.
- name: Add all hosts to the coordinator's known_hosts
  ansible.builtin.blockinfile:
    path: /var/lib/pgbaton/.ssh/known_hosts
    block: "{{ lookup('ansible.builtin.template', 'known_hosts.j2') }}"
    create: true
    owner: pgbaton
    group: pgbaton
    mode: "0600"

- name: Authorize the coordinators' SSH keys only for restarting PostgreSQL
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /var/lib/pgbaton/.ssh/authorized_keys
    written_text: "{{ lookup('ansible.builtin.template', 'authorized_keys.j2') }}"
    written_owner: pgbaton
    written_mode: "0600"

- name: Allow the pgbaton user to restart PostgreSQL with sudo
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/sudoers.d/pgbaton
    written_text: "pgbaton ALL=(root) NOPASSWD: /usr/bin/systemctl restart {{ services_postgres }}\n"
    written_mode: "0440"
    written_check: /usr/sbin/visudo -cf
