---
argument_specs:
  main:
    short_description: Run HAProxy on each host, with a read-write and a read-only endpoint
    options: {}
