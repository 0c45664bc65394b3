---
# The pgpool role runs after this one. It includes watchdog.conf in pgpool.conf and restarts pgpool-II.
- name: Install what the watchdog runs
  ansible.builtin.apt:
    name: [iproute2, iputils-arping, iputils-ping, socat, sudo]
    install_recommends: false

- name: Ask which interface the host's own address is on
  ansible.builtin.command:
    argv: [ip, -json, -4, address, show, to, "{{ pgbaton_host_address }}"]
  register: watchdog_interfaces
  changed_when: false
  check_mode: false

- name: Let pgpool-II take the address and give it up
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/sudoers.d/pgpool2-watchdog
    written_text: "# Written by Ansible.\npostgres ALL=(root) NOPASSWD: {{ watchdog_commands.values() | join(', ') }}\n"
    written_mode: "0440"
    written_check: /usr/sbin/visudo -qcf

- name: Write the units
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/systemd/system/{{ item }}"
    written_text: "{{ lookup('ansible.builtin.template', (item | basename) ~ '.j2') }}"
    written_notify: [Read the watchdog's units, Restart pgpool-II]
  loop: [pgpool2-heartbeat.service, pgpool2.service.d/address.conf]

- name: Configure the watchdog
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/pgpool2/{{ item }}"
    written_text: "{{ lookup('ansible.builtin.template', item ~ '.j2') }}"
    written_owner: postgres
    written_mode: "0600"
    written_notify: Restart pgpool-II
  loop: [watchdog.conf, pgpool_node_id]

- name: Look whether the playbook has given the address to keepalived
  ansible.builtin.stat:
    path: /etc/keepalived/pgbaton-pool
  register: watchdog_keepalived

- name: Take it from keepalived
  ansible.builtin.systemd_service:
    name: keepalived.service
    enabled: false
    state: stopped
  when: watchdog_keepalived.stat.exists
