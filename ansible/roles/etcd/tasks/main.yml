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

- name: Replace the etcd member of a lost host
  ansible.builtin.include_tasks: join.yml
  vars:
    etcd_known: "{{ pgbaton_etcd_hosts | map('extract', hostvars) | selectattr('etcd_data', 'defined') }}"
    etcd_with_data: "{{ etcd_known | selectattr('etcd_data.stat.exists') | map(attribute='pgbaton_host_address') }}"
    etcd_others: "{{ etcd_with_data | map('regex_replace', '^(.*)$', etcd_scheme ~ '://\\1:2379') | join(',') }}"
    etcd_peer: "{{ etcd_scheme }}://{{ pgbaton_host_address }}:2380"
  when:
    - not etcd_data.stat.exists
    - etcd_with_data | length > 0

- name: Install etcd
  ansible.builtin.apt:
    name: etcd-server
    install_recommends: false
    dpkg_options: force-confold

- name: Start etcd
  ansible.builtin.systemd_service:
    name: etcd.service
    enabled: true
    state: started

- name: Restart etcd if its configuration changed
  ansible.builtin.meta: flush_handlers

- name: Wait until etcd is healthy
  ansible.builtin.command:
    argv: [sh, -ec, "{{ etcd_client }} --endpoints={{ etcd_scheme }}://{{ pgbaton_host_address }}:2379 endpoint health"]
  register: etcd_health
  until: etcd_health.rc == 0
  retries: 60
  delay: 1
  changed_when: false
  when: not ansible_check_mode
