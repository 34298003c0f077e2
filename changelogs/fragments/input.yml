minor_changes:
  - network - ``ipv4_nat_address`` and ``ipv6_nat_address`` now also work on an uplink with the default ``ovn_ingress_mode``, ``l2proxy``.
breaking_changes:
  - >-
    network, networks - a missing ``ipv4_nat`` or ``ipv6_nat`` of a subnet without a route, and a missing ``ipv6_address`` of a network with
    external interfaces or tunnels, are now errors also if they are deployed. To keep the traffic as it is, set the NAT option to ``false``
    and ``ipv6_address`` to ``auto``. This and the next two errors do not stop an undo, an evacuation, ``return_to_service``, or a ``site``
    run that repairs a database. A rebuild without a backup counts as a new site.
  - >-
    network, network_nic, network_zone, uplink - ``none``, in any letter case, is rejected as a domain name. It never turned a setting off,
    and instances got the domain ``none``. Choose another name, or omit the option. ``import_lxd`` reports ``dns.domain=none``, and uses the
    default domain.
  - >-
    network_nic - ``ipv4_address_external`` and ``ipv6_address_external`` are rejected in a network without NAT that publishes its addresses
    through ``l2proxy: dnat_and_snat``, because OVN ignores them there, depending on its release. Enable NAT, set
    ``ovn_ingress_mode: routed`` on the uplink, or remove the option.
  - >-
    network_nic - ``ipv4_gateway``, including ``none``, now overrides a default route in the network's ``ipv4_dhcp_routes``. A NIC with
    ``other_nics: external`` no longer gets a listed default route through a router without an uplink. The format update names the affected
    NICs. To keep the route, set their ``ipv4_gateway`` to its next hop.
