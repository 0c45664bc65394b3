---
# The pgpool role runs after this one. It includes watchdog.conf in pgpool.conf and restarts pgpool-II.
- name: Install the tools that the pgpool-II watchdog needs
  ansible.builtin.apt:
    name: [iproute2, iputils-arping, iputils-ping, socat, sudo]
    install_recommends: false

- name: Find the network interface of the host's address
  ansible.builtin.command:
    argv: [ip, -json, -4, address, show, to, "{{ pgbaton_host_address }}"]
  register: watchdog_interfaces
  changed_when: false
  check_mode: false

- name: Allow pgpool-II to add and remove the shared address with sudo
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/sudoers.d/pgpool2-watchdog
    written_text: "# Written by Ansible.\npostgres ALL=(root) NOPASSWD: {{ watchdog_commands.values() | join(', ') }}\n"
    written_mode: "0440"
    written_check: /usr/sbin/visudo -qcf

- name: Write the watchdog's systemd units
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/systemd/system/{{ item }}"
    written_text: "{{ lookup('ansible.builtin.template', (item | basename) ~ '.j2') }}"
    written_notify: [Reload systemd for the watchdog units, Restart pgpool-II]
  loop: [pgpool2-heartbeat.service, pgpool2.service.d/address.conf]

- name: Configure the pgpool-II watchdog
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/pgpool2/{{ item }}"
    written_text: "{{ lookup('ansible.builtin.template', item ~ '.j2') }}"
    written_owner: postgres
    written_mode: "0600"
    written_notify: Restart pgpool-II
  loop: [watchdog.conf, pgpool_node_id]

- name: Check whether this playbook set up keepalived for the shared address
  ansible.builtin.stat:
    path: /etc/keepalived/pgbaton-pool
  register: watchdog_keepalived

- name: Stop and disable keepalived, which the watchdog replaces
  ansible.builtin.systemd_service:
    name: keepalived.service
    enabled: false
    state: stopped
  when: watchdog_keepalived.stat.exists
