---
argument_specs:
  main:
    short_description: Install PostgreSQL with streaming replication from the first host to the others
    options: {}
