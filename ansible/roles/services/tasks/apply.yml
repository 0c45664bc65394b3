---
# Changes that others made with "pgbaton apply" are kept. Only the settings whose variables have changed are updated.
- name: Declare the cluster with pgbaton apply
  ansible.builtin.command:
    argv: "{{ services_apply + (['--dry-run'] if ansible_check_mode else []) }}"
    stdin: "{{ lookup('ansible.builtin.template', 'cluster.yaml.j2') }}"
  register: services_applied
  # Do not retry if pgbaton rejected the cluster file, because the result would be the same.
  until: services_applied.rc == 0 or 'is left as it is' in services_applied.stderr
  retries: 24
  delay: 5
  changed_when: services_applied.stdout is not search('unchanged|nothing differs')
  check_mode: false
  when: inventory_hostname == services_applying
