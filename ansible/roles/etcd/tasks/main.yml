---
# Configure etcd before installing the package, which immediately starts a member.
- name: Configure etcd
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/default/etcd
    written_text: "{{ lookup('ansible.builtin.template', 'etcd.j2') }}"
    written_notify: Restart etcd

- name: Allow etcd to read the host's TLS key
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/systemd/system/etcd.service.d/pgbaton.conf
    written_text: |
      # Written by Ansible.
      [Service]
      SupplementaryGroups=ssl-cert
    written_notify: Restart etcd
  when: pgbaton_tls

- name: Check whether the etcd member has data
  ansible.builtin.stat:
    path: "/var/lib/etcd/{{ pgbaton_cluster }}/member"
  register: etcd_data

- name: Install the etcd client
  ansible.builtin.apt:
    name: etcd-client
    install_recommends: false

# A host with a new name needs its user before it can join.
- name: Create etcd's users for new hosts
  ansible.builtin.include_tasks: users.yml
  vars:
    etcd_may_be_down: true
    etcd_checked: "{{ pgbaton_etcd_hosts | map('extract', hostvars) | selectattr('etcd_data', 'defined') }}"
  when:
    - etcd_checked | rejectattr('etcd_data.stat.exists') | length > 0
    - "[inventory_hostname] == (etcd_checked | selectattr('etcd_data.stat.exists') | map(attribute='inventory_hostname'))[:1]"

# The hosts join one at a time, because a member that has been added but not started counts toward the quorum.
- name: Replace the etcd members of lost hosts
  ansible.builtin.include_tasks: join.yml
  loop: "{{ pgbaton_etcd_hosts }}"
  loop_control:
    loop_var: etcd_joining
  vars:
    etcd_known: "{{ pgbaton_etcd_hosts | map('extract', hostvars) | selectattr('etcd_data', 'defined') }}"
    etcd_with_data: "{{ etcd_known | selectattr('etcd_data.stat.exists') | map(attribute='pgbaton_host_address') }}"
    etcd_others: "{{ etcd_with_data | map('regex_replace', '^(.*)$', etcd_scheme ~ '://\\1:2379') | join(',') }}"
    etcd_peer: "{{ etcd_scheme }}://{{ pgbaton_host_address }}:2380"
  when:
    - inventory_hostname == etcd_joining
    - not etcd_data.stat.exists
    - etcd_with_data | length > 0

- name: Install and start etcd
  ansible.builtin.import_tasks: start.yml

- name: Restart etcd if its configuration changed
  ansible.builtin.meta: flush_handlers

- name: Check etcd
  ansible.builtin.import_tasks: healthy.yml
