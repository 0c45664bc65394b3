---
watchdog_device: "{{ (watchdog_interfaces.stdout | from_json | first).ifname }}"
watchdog_address: "{{ pgbaton_shared_address | split('/') | first }}"
# The exact commands that pgpool-II may run as root through sudo.
watchdog_commands:
  if_up_cmd: /usr/sbin/ip address replace {{ pgbaton_shared_address }} dev {{ watchdog_device }}
  if_down_cmd: /usr/sbin/ip address delete {{ pgbaton_shared_address }} dev {{ watchdog_device }}
  arping_cmd: /usr/bin/arping -q -U -c 2 -I {{ watchdog_device }} {{ watchdog_address }}
