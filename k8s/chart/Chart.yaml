apiVersion: v2
name: pgbaton
description: The control plane and operator for highly available PostgreSQL clusters
type: application
version: 0.8.0
appVersion: 0.8.0
kubeVersion: ">=1.31.0-0"
keywords: [postgresql, high-availability, failover, operator]
