---
argument_specs:
  main:
    short_description: Restrict the internal ports to the hosts of the cluster, using nftables
    options:
      firewall_friends:
        description: Additional addresses that may reach etcd, Kafka and pgbaton's services, such as a monitoring server.
        type: list
        elements: str
        default: []
