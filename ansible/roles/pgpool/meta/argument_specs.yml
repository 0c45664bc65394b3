---
argument_specs:
  main:
    short_description: Run pgpool-II on each host, between PgBouncer and PostgreSQL
    options: {}
