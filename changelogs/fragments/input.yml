minor_changes:
  - network - ``ipv4_nat_address`` and ``ipv6_nat_address`` now also work on an uplink with the default ``ovn_ingress_mode``, ``l2proxy``.
