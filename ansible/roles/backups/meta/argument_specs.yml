---
argument_specs:
  main:
    short_description: Set up pgBackRest with a backup repository that all hosts can reach
    options: {}
