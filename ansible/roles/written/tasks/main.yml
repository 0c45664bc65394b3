---
# The text may be a secret, so neither --diff nor --verbose shows it.
- name: Write the file, keeping local changes
  ansible.builtin.command:
    argv:
      - sh
      - -c
      - "{{ lookup('ansible.builtin.file', role_path ~ '/files/write.sh') }}"
      - write.sh
      - "{{ written_path }}"
      - "{{ written_owner }}"
      - "{{ written_group }}"
      - "{{ written_mode }}"
      - "{{ written_check }}"
      - "{{ written_kept }}"
      - "{{ 'dry' if ansible_check_mode else '' }}"
    stdin: "{{ written_text }}"
    stdin_add_newline: false
  register: written_result
  changed_when: written_result.stdout != ''
  failed_when: false
  check_mode: false
  no_log: true
  notify: "{{ written_notify }}"

- name: Report why the file could not be updated
  ansible.builtin.fail:
    msg: "{{ written_result.stderr }}"
  when: written_result.rc != 0

- name: Report where the previous file was saved
  ansible.builtin.debug:
    msg: "{{ written_result.stdout_lines }}"
  when: written_result.stdout_lines | length > 1
