---
argument_specs:
  main:
    short_description: Set up pgpool-II's watchdog, whose leader holds the shared address
    options: {}
