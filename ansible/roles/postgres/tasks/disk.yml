---
# df skips the paths that do not exist yet, so the first size is that of the nearest existing one.
- name: Read the size of the file system of pg_wal
  ansible.builtin.command:
    argv: [df, --output=size, --block-size=1M, "{{ postgres_data }}/pg_wal/", "{{ postgres_data }}", /var/lib/postgresql, /var/lib]
  register: postgres_disk
  changed_when: false
  failed_when: postgres_disk.stdout_lines | length < 2
  check_mode: false
