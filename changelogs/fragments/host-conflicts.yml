---
bugfixes:
  - >-
    site and instances playbooks, network and instance_nic roles - reject a new listen, NAT or router address, routed subnet or external
    route that takes an address of a host and can cut it off. It only caused a warning, as a deployed one still does. If the host has the
    address on an unrelated link, pass ``-e ovn_networks_force=true`` once.
minor_changes:
  - networks - add ``protected_addresses``, the host addresses that no new resource may take.
