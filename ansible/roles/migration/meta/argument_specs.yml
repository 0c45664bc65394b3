---
argument_specs:
  main:
    short_description: Migrate a cluster between Patroni and pgbaton
    options: {}
