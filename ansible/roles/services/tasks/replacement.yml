---
- name: Read the declared nodes
  ansible.builtin.command:
    argv: [pgbaton, status, --json]
  register: services_status
  changed_when: false
  failed_when: false

- name: Clone the primary before the node's address is changed
  when:
    - services_status.stdout | default('') is match('{')
    - inventory_hostname in (services_status.stdout | from_json).nodes | default([]) | map(attribute='node')
  block:
    - name: Add pgbaton node prepare to the replacement's unit
      ansible.builtin.include_tasks: prepare.yml

    - name: Set up the replacement as a standby
      ansible.builtin.include_tasks: clone.yml
