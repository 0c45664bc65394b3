---
- name: Look whether the watchdog was set up
  ansible.builtin.stat:
    path: /etc/sudoers.d/pgpool2-watchdog
  register: watchdog_there

- name: Take the watchdog away
  when: watchdog_there.stat.exists
  block:
    # Empty the file instead of deleting it, because pgpool.conf may still include it.
    - name: Empty its settings
      ansible.builtin.include_role:
        name: pgbaton.cluster.written
      vars:
        written_path: /etc/pgpool2/watchdog.conf
        written_text: "# Written by Ansible. The watchdog is turned off.\n"

    - name: Have pgpool-II give the address up
      ansible.builtin.systemd_service:
        name: pgpool2.service
        state: restarted

    - name: Stop passing heartbeats on
      ansible.builtin.systemd_service:
        name: pgpool2-heartbeat.service
        state: stopped

    - name: Remove its files
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/pgpool2/pgpool_node_id
        - /etc/systemd/system/pgpool2-heartbeat.service
        - /etc/systemd/system/pgpool2.service.d/address.conf
        - /etc/sudoers.d/pgpool2-watchdog

    - name: Have systemd forget them
      ansible.builtin.systemd_service:
        daemon_reload: true
