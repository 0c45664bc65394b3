---
argument_specs:
  main:
    short_description: Keep a virtual IP address on a host whose PgBouncer responds, using keepalived
    options:
      address_router_id:
        description: The VRRP router ID, from 1 to 255, which distinguishes this cluster's advertisements from others in the same network.
        type: int
        default: 77
