---
- name: Install Kafka
  ansible.builtin.apt:
    name: pgbaton-kafka
    install_recommends: false

- name: Allow Kafka to read the host's TLS key
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/systemd/system/pgbaton-kafka.service.d/certificates.conf
    written_text: "# Written by Ansible.\n[Service]\nSupplementaryGroups=ssl-cert\n"
    written_notify: Restart Kafka
  when: pgbaton_tls

- name: Configure Kafka
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbaton/kafka.properties
    written_text: "{{ lookup('ansible.builtin.template', 'kafka.properties.j2') }}"
    written_notify: Restart Kafka

- name: Start Kafka
  ansible.builtin.systemd_service:
    name: pgbaton-kafka.service
    enabled: true
    state: started
    daemon_reload: true

- name: Restart Kafka if its configuration changed
  ansible.builtin.meta: flush_handlers
