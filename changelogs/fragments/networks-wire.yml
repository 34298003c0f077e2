---
minor_changes:
  - network_forward, network_load_balancer - on an uplink with C(ovn_ingress_mode=l2proxy) routers answer on its wire for listen addresses
    outside of the uplink's subnet too.
  - networks - with C(sb_connection) routers forget the NICs that addresses were at before they moved, where C(ipv4_l3only) or
    C(ipv6_l3only) makes them learn where addresses are.
