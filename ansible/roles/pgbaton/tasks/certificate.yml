---
# Maintains the certificate that pgbaton_key describes. The private key never leaves the host. The Ansible control node signs the certificate.
- name: Create the certificate directory
  ansible.builtin.file:
    path: "{{ pgbaton_key.directory }}"
    state: directory
    mode: "0755"

- name: Install the CA certificate
  ansible.builtin.copy:
    dest: "{{ pgbaton_key.directory }}/authority.crt"
    content: "{{ pgbaton_secrets.authority | regex_search('-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----') }}\n"
    mode: "0644"

- name: Check whether the certificate is valid for another 120 days
  ansible.builtin.command:
    argv:
      - openssl
      - verify
      - -CAfile
      - "{{ pgbaton_key.directory }}/authority.crt"
      - -attime
      - "{{ now(utc=true).timestamp() | int + 120 * 24 * 3600 }}"
      - "{{ '-verify_ip' if pgbaton_host_address is regex('^[0-9.]+$') else '-verify_hostname' }}"
      - "{{ pgbaton_host_address }}"
      - "{{ pgbaton_key.directory }}/host.crt"
  register: pgbaton_certificate_good
  changed_when: false
  failed_when: false
  check_mode: false

# Only the host's certificate is monitored, so the gateway's must never expire first.
- name: Create or renew the certificate
  when: pgbaton_certificate_good.rc != 0 or pgbaton_renewed | default(false)
  block:
    - name: Record the renewal
      ansible.builtin.set_fact:
        pgbaton_renewed: true

    - name: Generate a private key and a certificate signing request
      ansible.builtin.command:
        argv:
          - sh
          - -ec
          - >-
            umask 077;
            openssl req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN={{ pgbaton_key.name }} -keyout host.key.new 2>/dev/null;
            chgrp {{ pgbaton_key.group }} host.key.new; chmod 0640 host.key.new
        chdir: "{{ pgbaton_key.directory }}"
      register: pgbaton_request
      changed_when: true

    - name: Sign the certificate on the control node
      ansible.builtin.command:
        argv:
          - bash
          - -ec
          - >-
            given=$(cat);
            openssl x509 -req -days 3650 -set_serial 0x$(openssl rand -hex 16)
            -in <(printf %s "$given") -CA <(printf %s "$given") -CAkey <(printf %s "$given")
            -extfile <(echo "subjectAltName=$1,{{ pgbaton_key.names }}")
          - sign
          - "{{ 'IP' if pgbaton_host_address is regex('^[0-9.]+$') else 'DNS' }}:{{ pgbaton_host_address }}"
        # Pass the CA's key on standard input, because Ansible puts environment variables on the command line.
        stdin: "{{ pgbaton_secrets.authority }}\n{{ pgbaton_request.stdout }}"
      no_log: true
      delegate_to: localhost
      become: false
      register: pgbaton_signed
      changed_when: true

    - name: Install the signed certificate
      ansible.builtin.copy:
        dest: "{{ pgbaton_key.directory }}/host.crt"
        content: "{{ pgbaton_signed.stdout }}\n"
        mode: "0644"

    # Kafka needs the key and the certificate in one file, host.pem.
    - name: Install the new private key
      ansible.builtin.command:
        argv:
          - sh
          - -ec
          - >-
            umask 027;
            cat host.key.new host.crt >host.pem.new;
            chgrp {{ pgbaton_key.group }} host.pem.new;
            mv host.key.new host.key;
            mv host.pem.new host.pem
        chdir: "{{ pgbaton_key.directory }}"
      changed_when: true
