---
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
