---
- name: Check whether the pgpool-II watchdog is set up
  ansible.builtin.stat:
    path: /etc/sudoers.d/pgpool2-watchdog
  register: watchdog_there

- name: Remove the pgpool-II watchdog
  when: watchdog_there.stat.exists
  block:
    # Empty the file instead of deleting it, because pgpool.conf may still include it.
    - name: Empty watchdog.conf
      ansible.builtin.include_role:
        name: pgbaton.cluster.written
      vars:
        written_path: /etc/pgpool2/watchdog.conf
        written_text: "# Written by Ansible. The watchdog is turned off.\n"

    - name: Restart pgpool-II to release the shared address
      ansible.builtin.systemd_service:
        name: pgpool2.service
        state: restarted

    - name: Stop the watchdog's heartbeat relay
      ansible.builtin.systemd_service:
        name: pgpool2-heartbeat.service
        state: stopped

    - name: Remove the watchdog's node ID, systemd units and sudo rule
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop:
        - /etc/pgpool2/pgpool_node_id
        - /etc/systemd/system/pgpool2-heartbeat.service
        - /etc/systemd/system/pgpool2.service.d/address.conf
        - /etc/sudoers.d/pgpool2-watchdog

    - name: Reload systemd after removing the watchdog units
      ansible.builtin.systemd_service:
        daemon_reload: true
