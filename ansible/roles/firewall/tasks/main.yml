---
- name: Install nftables
  ansible.builtin.apt:
    name: nftables
    install_recommends: false

# A host name may resolve to an IPv6 address, so the firewall must allow those addresses too.
- name: List the host's IPv6 addresses
  ansible.builtin.command:
    argv: [sh, -c, "ip -6 -oneline address show scope global -temporary | sed -E 's,.* inet6 ([^/]+)/.*,\\1,'"]
  register: firewall_ipv6
  changed_when: false
  check_mode: false

- name: Write the firewall rules
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/nftables-pgbaton.nft
    written_text: "{{ lookup('ansible.builtin.template', 'pgbaton.nft.j2') }}"
    written_check: /usr/sbin/nft --check --file
    written_notify: Reload the firewall rules

- name: Write the systemd unit that loads the firewall rules
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/systemd/system/pgbaton-firewall.service
    written_text: |
      # Written by Ansible. The rules are in a separate nftables table, so other rules are not affected.
      [Unit]
      Description=Firewall rules for pgbaton's internal ports
      Before=network-pre.target
      Wants=network-pre.target
      After=nftables.service

      [Service]
      Type=oneshot
      RemainAfterExit=yes
      ExecStart=/usr/sbin/nft --file /etc/nftables-pgbaton.nft
      ExecReload=/usr/sbin/nft --file /etc/nftables-pgbaton.nft
      ExecStop=/usr/sbin/nft destroy table inet pgbaton

      [Install]
      WantedBy=multi-user.target

- name: Enable and start the firewall unit
  ansible.builtin.systemd_service:
    name: pgbaton-firewall.service
    enabled: true
    state: started
    daemon_reload: true

# A new host must reach the others' etcd before it joins.
- name: Load the changed firewall rules
  ansible.builtin.meta: flush_handlers
