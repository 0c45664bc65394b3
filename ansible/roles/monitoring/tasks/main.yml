---
- name: Write the scrape targets for Prometheus
  ansible.builtin.include_role:
    name: pgbaton.cluster.written
    apply: { delegate_to: localhost, become: false, run_once: true }
  vars:
    written_path: "{{ monitoring_targets }}"
    written_text: "{{ lookup('ansible.builtin.template', 'targets.json.j2') | string }}"
    # Empty values leave the file owned by the user who runs the playbook.
    written_owner: ""
    written_group: ""
    written_kept: "{{ inventory_dir }}/.pgbaton-written"
  run_once: true

- name: Run the custom tasks in monitoring_agent
  ansible.builtin.include_tasks: "{{ monitoring_agent }}"
  when: monitoring_agent != ''
