---
- name: Install the packages needed for TLS
  ansible.builtin.apt:
    name: [openssl, ssl-cert]
    install_recommends: false

# On Debian, servers read private keys through the group ssl-cert. etcd accepts only a certificate for localhost as that of a member.
- name: Set up the certificates of the host and of its gateway
  ansible.builtin.include_tasks: certificate.yml
  loop:
    - { directory: "{{ pgbaton_certificates }}", name: "{{ inventory_hostname }}", group: ssl-cert, names: "IP:127.0.0.1,DNS:localhost" }
    - { directory: "{{ pgbaton_gateway_certificates }}", name: pgbaton-gateway, group: pgbaton-gateway, names: "IP:127.0.0.1" }
  loop_control:
    loop_var: pgbaton_key
    label: "{{ pgbaton_key.name }}"

- name: Find the certificate and the key of a server that is taken over
  ansible.builtin.command:
    argv:
      - sh
      - -ec
      - |
        show() { /usr/lib/postgresql/$0/bin/postgres -C "$1" -c config_file=/etc/postgresql/$0/main/postgresql.conf; }
        [ -e /var/lib/postgresql/$0/main/PG_VERSION ] || exit 0
        ssl=$(show ssl)
        [ "$ssl" = on ] && [ "$(show ssl_cert_file)" != "$1/host.crt" ] || exit 0
        cd "$(show data_directory)"
        realpath --no-symlinks "$(show ssl_cert_file)" "$(show ssl_key_file)"
      - "{{ pgbaton_postgres_version }}"
      - "{{ pgbaton_certificates }}"
  register: pgbaton_found_certificate
  changed_when: false
  check_mode: false
  when: pgbaton_take_over

# pgbaton does not know the CA of such a certificate, nor its names.
- name: Record whether the servers keep their own certificates
  ansible.builtin.set_fact:
    pgbaton_own_certificate: "{{ pgbaton_found_certificate.stdout_lines | default([]) }}"
    pgbaton_verifies_servers: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'pgbaton_found_certificate') | map(attribute='stdout', default='') | select | list == [] }}
