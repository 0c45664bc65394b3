---
- name: Create the local repository directory for the pgbaton packages
  ansible.builtin.file:
    path: /var/cache/pgbaton-packages
    state: directory
    mode: "0755"

- name: Copy the packages and then the repository index
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: /var/cache/pgbaton-packages/
    mode: "0644"
  loop: "{{ pgbaton_packages_new + [pgbaton_packages ~ '/Packages'] }}"
  loop_control:
    label: "{{ item | basename }}"

- name: List the packages in the local repository
  ansible.builtin.find:
    paths: /var/cache/pgbaton-packages
    patterns: "*.deb"
  register: pgbaton_packages_there

- name: Delete outdated packages from the local repository
  ansible.builtin.file:
    path: "/var/cache/pgbaton-packages/{{ item }}"
    state: absent
  loop: >-
    {{ pgbaton_packages_there.files | map(attribute='path') | map('basename')
    | difference(pgbaton_packages_new | map('basename')) }}

- name: Add the local repository to the apt sources
  ansible.builtin.copy:
    dest: /etc/apt/sources.list.d/pgbaton-packages.list
    content: |
      # Written by Ansible.
      deb [trusted=yes] file:/var/cache/pgbaton-packages ./
    mode: "0644"
