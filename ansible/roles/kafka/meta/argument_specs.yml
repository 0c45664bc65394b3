---
argument_specs:
  main:
    short_description: Run a Kafka broker for pgbaton's events
    options: {}
