---
# Replaces the etcd member of a lost host. The remaining members still list the old member, so remove it and add this host instead.
- name: List the etcd members
  ansible.builtin.command:
    argv: [sh, -ec, "{{ etcd_client }} --endpoints={{ etcd_others }} member list"]
  register: etcd_members
  changed_when: false

- name: Remove the lost etcd member and add this host
  ansible.builtin.command:
    argv:
      - sh
      - -ec
      - |
        {% for line in etcd_members.stdout_lines if etcd_peer in line %}
        {{ etcd_client }} --endpoints={{ etcd_others }} member remove {{ line.split(',') | first }}
        {% endfor %}
        {{ etcd_client }} --endpoints={{ etcd_others }} member add {{ inventory_hostname }} --peer-urls={{ etcd_peer }}
  changed_when: true

# The drop-in is under /run and lasts until the next boot. Once a member has data, it ignores ETCD_INITIAL_CLUSTER_STATE.
- name: Create the runtime drop-in directory for etcd's first start
  ansible.builtin.file:
    path: /run/systemd/system/etcd.service.d
    state: directory
    mode: "0755"

- name: Configure etcd to join the existing cluster
  ansible.builtin.copy:
    dest: /run/systemd/system/etcd.service.d/join.conf
    content: |
      [Service]
      Environment=ETCD_INITIAL_CLUSTER_STATE=existing
    mode: "0644"
