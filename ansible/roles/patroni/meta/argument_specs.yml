---
argument_specs:
  main:
    short_description: Install PostgreSQL managed by Patroni
    options: {}
