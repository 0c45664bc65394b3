---
argument_specs:
  main:
    short_description: Run pgbaton's services and declare the cluster
    options: {}
