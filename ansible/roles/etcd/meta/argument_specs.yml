---
argument_specs:
  main:
    short_description: Run an etcd member on each host in pgbaton_etcd_hosts
    options:
      etcd_heartbeat:
        description: >-
          etcd's heartbeat interval in milliseconds. The election timeout is ten times as long. Set it slightly above the longest
          round-trip time between the hosts.
        type: int
        default: 50
