---
- name: Write the cluster file for the restore
  ansible.builtin.template:
    src: restore.yaml.j2
    dest: /etc/pgbaton/restore.yaml
    mode: "0644"
  when: inventory_hostname == postgres_first

# The restore can take hours, so it does not depend on one SSH connection. A repeated one reuses the files that it has already fetched.
- name: Restore the backup and replay the archived WAL
  ansible.builtin.command:
    argv: "{{ ['sh', '-euc', lookup('ansible.builtin.file', 'restore.sh'), 'restore', postgres_data, postgres_programs] + postgres_target | list }}"
    creates: "{{ postgres_data }}.restored"
  vars:
    postgres_target: >-
      {{ pgbaton_restore_target.keys() | map('replace', '_', '-') | map('regex_replace', '^', '--')
      | zip(pgbaton_restore_target.values() | map('string')) | map('join', '=') }}
  async: 604800
  poll: 2
  register: postgres_restore
  failed_when: false
  delegate_to: "{{ postgres_first }}"
  run_once: true
  when: not ansible_check_mode

- name: Report the result of the restore
  ansible.builtin.assert:
    that: postgres_restore.rc | default(1) == 0
    success_msg: "{{ postgres_restore.stdout_lines | default([]) }}"
    fail_msg: >-
      The restore has failed. Correct the cause or pgbaton_restore_target, and run the playbook again:
      {{ postgres_restore.stderr | default(postgres_restore.msg | default('')) }}
  when: not ansible_check_mode
  run_once: true
