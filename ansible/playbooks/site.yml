---
# Installs a cluster on the hosts of the group pgbaton, or updates its configuration.
- name: Install and configure the cluster
  hosts: pgbaton
  gather_facts: false
  become: true
  # Apply the configuration files that were already written, even if a later task fails.
  force_handlers: true
  # The other hosts must not be configured for a host that has failed.
  any_errors_fatal: true
  roles:
    - role: pgbaton.cluster.pgbaton
    - role: pgbaton.cluster.firewall
    - role: pgbaton.cluster.etcd
      when: inventory_hostname in pgbaton_etcd_hosts
    - role: pgbaton.cluster.kafka
      when: inventory_hostname in pgbaton_kafka_hosts
    - role: pgbaton.cluster.backups
      when: pgbaton_backups | length > 0
    - role: pgbaton.cluster.postgres
      when: pgbaton_engine == 'streaming'
    - role: pgbaton.cluster.patroni
      when: pgbaton_engine == 'patroni'
    - role: pgbaton.cluster.watchdog
    - role: pgbaton.cluster.pgpool
      when: pgbaton_pgpool
    - role: pgbaton.cluster.pgbouncer
    - role: pgbaton.cluster.services
    - role: pgbaton.cluster.address
      when: pgbaton_shared_address != '' and not pgbaton_pgpool_watchdog | bool
    - role: pgbaton.cluster.haproxy
      when: pgbaton_haproxy
    - role: pgbaton.cluster.monitoring
  post_tasks:
    - name: Restrict the pools of an earlier installation
      ansible.builtin.include_role:
        name: pgbaton.cluster.pgbouncer
        tasks_from: restrict
      when: pgbaton_pool_admits_all

    - name: Open the pools of new hosts
      ansible.builtin.include_role:
        name: pgbaton.cluster.pgbouncer
        tasks_from: configure
      when: pgbouncer_opens_last

    - name: Print the connection strings for clients
      vars:
        site_login: "postgresql://{{ 'USER' if pgbaton_take_over else pgbaton_owner }}:PASSWORD@"
        site_tls: "sslmode={{ 'require' if pgbaton_tls else 'prefer' }}"
        site_pools: >-
          {{ ([pgbaton_shared_address | split('/') | first] if pgbaton_shared_address
          else pgbaton_local_hosts | map('extract', hostvars, 'pgbaton_host_address')) | map('regex_replace', '$', ':6432') | list }}
        site_nodes: "{{ groups['pgbaton'] | map('extract', hostvars, 'pgbaton_host_address') | map('regex_replace', '$', ':5432') }}"
      ansible.builtin.debug:
        msg:
          - >-
            For applications: {{ site_login }}{{ site_pools | join(',') }}/{{ pgbaton_database }}?{{ site_tls
            }}&connect_timeout=2&tcp_user_timeout=3000&keepalives_idle=2&keepalives_interval=1&keepalives_count=3
          - >-
            For applications with JDBC: jdbc:postgresql://{{ site_pools | join(',') }}/{{ pgbaton_database }}?{{ site_tls
            }}&connectTimeout=2&tcpKeepAlive=true&socketTimeout=30
          - >-
            For migrations, dumps, COPY, advisory locks and LISTEN:
            {{ site_login }}{{ site_nodes | join(',') }}/{{ pgbaton_database }}?{{ site_tls
            }}&target_session_attrs=read-write&connect_timeout=3&keepalives_idle=10&keepalives_interval=5&keepalives_count=4
          - >-
            {{ 'Use your existing users and passwords.' if pgbaton_take_over else 'PASSWORD is the entry owner in ' ~ pgbaton_secrets_file }}
      when: inventory_hostname == pgbaton_local_hosts | select('in', ansible_play_hosts) | first
