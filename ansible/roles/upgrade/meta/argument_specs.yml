---
argument_specs:
  main:
    short_description: Upgrade PostgreSQL to a newer minor version on one host of a cluster
    options:
      upgrade_primary:
        description: Whether to upgrade the primary too, after a switchover to another node.
        type: bool
        default: false
      upgrade_postgres_version:
        description: PostgreSQL's major version.
        type: str
  ready:
    short_description: Wait until all standbys are streaming
    options: {}
