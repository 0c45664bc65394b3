---
- name: Install the packages needed for TLS
  ansible.builtin.apt:
    name: [openssl, ssl-cert]
    install_recommends: false

# On Debian, servers read private keys through the group ssl-cert. etcd accepts only a certificate for localhost as that of a member.
- name: Set up the certificate of the host
  ansible.builtin.include_tasks: certificate.yml
  vars:
    pgbaton_key: { directory: "{{ pgbaton_certificates }}", name: "{{ inventory_hostname }}", group: ssl-cert, names: "IP:127.0.0.1,DNS:localhost" }

- name: Set up the certificate of the gateway
  ansible.builtin.include_tasks: certificate.yml
  vars:
    pgbaton_key: { directory: "{{ pgbaton_gateway_certificates }}", name: pgbaton-gateway, group: pgbaton-gateway, names: "IP:127.0.0.1" }

# etcd reads its files for each connection. The others cannot reload, and are restarted on one host at a time.
- name: Make the running programs use the renewed certificates
  ansible.builtin.shell: |
    set -e
    for unit in postgresql@{{ pgbaton_postgres_version }}-main pgbouncer patroni haproxy pgpool2; do
        if systemctl is-active --quiet $unit; then systemctl reload $unit; fi
    done
    systemctl try-restart 'pgbackrest*.service' 'pgbaton-kafka*.service' 'pgbaton@*.service'
  throttle: 1
  changed_when: true
  when: pgbaton_renewed | default(false) and pgbaton_there.stat.exists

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
