namespace: pgbaton
name: cluster
version: 0.8.0
readme: README.md
authors:
  - the developers of pgbaton
description: Installs PostgreSQL with automatic failover, connection pools and pgbaton's services on Debian servers
license:
  - Apache-2.0
tags: [database, postgresql, linux]
repository: https://example.org/pgbaton
