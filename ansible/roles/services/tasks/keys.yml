---
- name: Write the units that save pgbaton's etcd keys every day
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/systemd/system/{{ item }}"
    written_text: "{{ lookup('ansible.builtin.file', item) }}\n"
    written_notify: Reload systemd
  loop: [pgbaton-keys.service, pgbaton-keys.timer]

- name: Start the timer that saves the keys
  ansible.builtin.systemd_service:
    name: pgbaton-keys.timer
    enabled: true
    state: started
  when: not ansible_check_mode
