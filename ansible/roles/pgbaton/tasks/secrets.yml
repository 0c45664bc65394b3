---
- name: Check whether the secrets file exists
  ansible.builtin.stat:
    path: "{{ pgbaton_secrets_file }}"
  delegate_to: localhost
  become: false
  run_once: true
  register: pgbaton_secrets_found

- name: Generate the secrets file on the first run
  ansible.builtin.copy:
    dest: "{{ pgbaton_secrets_file }}"
    content: "{{ pgbaton_new_secrets if pgbaton_vault == '' else pgbaton_new_secrets | ansible.builtin.vault(lookup('ansible.builtin.file', pgbaton_vault)) }}"
    mode: "0600"
  vars:
    pgbaton_vault: "{{ lookup('ansible.builtin.env', 'ANSIBLE_VAULT_PASSWORD_FILE') }}"
    pgbaton_new_secrets: "{{ lookup('ansible.builtin.template', 'secrets.yml.j2') }}"
  when: not pgbaton_secrets_found.stat.exists
  delegate_to: localhost
  become: false
  run_once: true
  no_log: true

- name: Load the secrets file
  ansible.builtin.include_vars:
    file: "{{ pgbaton_secrets_file }}"
  no_log: true
