---
argument_specs:
  main:
    short_description: Write the Prometheus scrape targets, and optionally install a monitoring agent
    options:
      monitoring_targets:
        description: The file on the Ansible control node to which the Prometheus scrape targets are written.
        type: path
      monitoring_agent:
        description: Your own task file to run on each host, for example to install the Zabbix agent.
        type: path
