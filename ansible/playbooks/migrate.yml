---
# Migrates a cluster that the playbook site installed with Patroni to the engine in pgbaton_engine, without restarting PostgreSQL.
- name: Migrate between Patroni and pgbaton
  hosts: pgbaton
  gather_facts: false
  become: true
  roles:
    - role: pgbaton.cluster.migration

- name: Update the remaining configuration
  ansible.builtin.import_playbook: site.yml
