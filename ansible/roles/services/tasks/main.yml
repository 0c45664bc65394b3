---
- name: Configure pgbaton's services and command-line tool
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbaton/pgbaton.env
    written_text: "{{ lookup('ansible.builtin.template', 'pgbaton.env.j2') }}"
    written_notify: Restart pgbaton

- name: Write the TLS settings of the Kafka client
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbaton/kafka-client.properties
    written_text: |
      # Written by Ansible.
      {% for name, value in services_kafka.items() %}
      {{ name }}={{ value }}
      {% endfor %}
  when: pgbaton_tls

- name: Create the directory for password files
  ansible.builtin.file:
    path: /etc/pgbaton/secrets
    state: directory
    group: pgbaton
    mode: "0750"

- name: Write the services' password files
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: "/etc/pgbaton/secrets/{{ item }}"
    written_text: "{{ pgbaton_secrets[item] }}\n"
    written_mode: "0600"
  loop: "{{ services_secrets | list }}"

- name: Allow each service to read only the password files that it needs
  ansible.builtin.file:
    path: "/etc/pgbaton/secrets/{{ item.key }}"
    group: "{{ item.value }}"
    mode: "0640"
  loop: "{{ services_secrets | dict2items }}"
  when: not ansible_check_mode

- name: Allow pgbaton's services to read the host's TLS key
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/systemd/system/pgbaton@.service.d/certificates.conf
    written_text: "# Written by Ansible.\n[Service]\nSupplementaryGroups=ssl-cert\n"
    written_notify: Restart pgbaton
  when: pgbaton_tls

# This file replaces the previous one for the gateway, which other networks may reach. pgBackRest rejects its key, and etcd restricts it.
- name: Give the gateway its own key instead of the host's
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/systemd/system/pgbaton@gateway.service.d/certificates.conf
    written_text: "# Written by Ansible.\n[Service]\nBindReadOnlyPaths={{ pgbaton_gateway_certificates }}:{{ pgbaton_certificates }}\n"
    written_notify: Restart pgbaton
  when: pgbaton_tls

# The first host with pgbaton is one that etcd already knows.
- name: Create etcd's users
  ansible.builtin.include_role:
    name: pgbaton.cluster.etcd
    tasks_from: users
  when: inventory_hostname == (services_local | selectattr('pgbaton_there.stat.exists') | list + services_local)[0].inventory_hostname
  vars:
    services_local: "{{ pgbaton_local_hosts | select('in', ansible_play_hosts) | map('extract', hostvars) | list }}"

- name: Allow the coordinators to restart PostgreSQL over SSH
  ansible.builtin.include_tasks: restart.yml
  when: pgbaton_engine == 'streaming'

# Run the restart handler first, so that a service is not started and then restarted.
- name: Restart pgbaton's services if their configuration changed
  ansible.builtin.meta: flush_handlers

- name: Check which pgbaton services are running
  ansible.builtin.command:
    argv: "{{ ['systemctl', 'is-active'] + services_all | map('regex_replace', '^(.*)$', 'pgbaton@\\1.service') }}"
  register: services_running
  changed_when: false
  failed_when: false
  check_mode: false

- name: Start the pgbaton services that are not running
  ansible.builtin.systemd_service:
    name: "pgbaton@{{ item }}.service"
    enabled: true
    state: started
  loop: "{{ services_all | zip(services_running.stdout_lines) | rejectattr(1, 'eq', 'active') | map('first') }}"

- name: Write the cluster file
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
  vars:
    written_path: /etc/pgbaton/cluster.yaml
    written_text: "{{ lookup('ansible.builtin.template', 'cluster.yaml.j2') }}"

- name: Verify with a dry run that pgbaton can adopt the cluster
  ansible.builtin.command:
    argv: "{{ services_apply + ['--dry-run'] }}"
    stdin: "{{ lookup('ansible.builtin.template', 'cluster.yaml.j2') }}"
  register: services_tried
  until: services_tried.rc == 0
  retries: 24
  delay: 5
  changed_when: false
  check_mode: false
  run_once: true
  when: pgbaton_take_over

# There is no automatic failover between the end of this task and the end of the next one.
- name: Disable the previous failover manager (repmgr)
  ansible.builtin.include_tasks: silence.yml
  when: pgbaton_take_over

# pgbaton accepts a node's new address only from a server that it can identify there.
- name: Set up the replacement of a declared node
  ansible.builtin.include_tasks: replacement.yml
  when: pgbaton_engine == 'streaming' and postgres_led and not postgres_has_data.stat.exists

- name: Declare the cluster at each site
  ansible.builtin.include_tasks: apply.yml
  loop: "{{ services_one_per_site }}"
  loop_control:
    loop_var: services_applying

- name: Save pgbaton's etcd keys every day
  ansible.builtin.include_tasks: keys.yml

- name: Put PostgreSQL's startup under pgbaton's control
  ansible.builtin.include_tasks: streaming.yml
  when: pgbaton_engine == 'streaming'
