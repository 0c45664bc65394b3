---
argument_specs:
  main:
    short_description: Run PgBouncer on each host
    options: {}
