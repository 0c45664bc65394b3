---
- name: Install pgpool-II
  ansible.builtin.apt:
    name: pgpool2
    install_recommends: false

- name: Configure pgpool-II
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/pgpool2/{{ item }}"
    written_text: "{{ lookup('ansible.builtin.template', item ~ '.j2') }}"
    written_owner: postgres
    written_mode: "0600"
    written_notify: Restart pgpool-II
  loop: [pgpool.conf, pool_hba.conf, pool_passwd, pcp.conf]

- name: Start pgpool-II
  ansible.builtin.systemd_service:
    name: pgpool2.service
    enabled: true
    state: started

- name: Restart pgpool-II if its configuration changed
  ansible.builtin.meta: flush_handlers
