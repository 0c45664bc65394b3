apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: pgbaton
value: 1000000
description: PostgreSQL, its connection pools, and the services that a failover needs.
