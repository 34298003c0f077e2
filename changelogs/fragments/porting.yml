# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The changelog sorts these entries, so their first words determine the order.
breaking_changes:
  - >-
    Before the update, **look for routes to OVN's private subnets** on upstream routers, VPN servers and hosts, including the host of
    ``lxdbr0``, and for ``nat`` tasks that translate a peer's subnet. The collection cannot see who uses them. Machines on an uplink can no
    longer route to a NAT subnet, a NIC's translated routes or a peer. To keep that, set ``allow_direct_routing: true`` on the network.
  - >-
    Before the update, **review your managed bridges.** Their host stops routing between its physical interfaces (keep that with
    ``host_routing: true``), and instances lose cloud metadata services (``host_metadata: true``). Renumber a VPN that uses the bridge's
    subnet. An instance needs ``ipv4_address_external`` or ``ipv6_address_external`` for a session with the host's ``bgp_peers``. Only
    ``site`` asks before it loads these rules, and only if a network uses the bridge.
  - >-
    Before the update, **review your own playbooks.** A play that also selects hosts in service skips evacuated ones, so end an evacuation
    with ``overlay.ovn.return_to_service``. Move ``module_defaults`` for single ``ovs_*`` modules into the items of the ``ovn_ovs_*`` lists.
  - >-
    Before the update, **turn off unwanted services.** ``site`` now installs uplink failover from three chassis on
    (``ovn_uplink_failover: false``), daily backups (``ovn_central_backup_schedule: false``), and the zones of hosts in ``ovn_dns``
    (``ovn_dns_auto_update: false``). Removing the schedule, or ``shared_switch: true``, now keeps the deployed value.
  - >-
    Check the inventory with ``validate`` and ``site --check``, whose errors give the remedy. ``validate`` treats every resource as new,
    so it also rejects some that ``site`` keeps with a warning. Quote values that YAML converts, such as ``010`` and ``20:21``.
    Omit empty addresses and ports of ACL rules. Correct misspelt boolean variables and malformed zone records.
    Set ``ovn_tls: false`` to keep plain TCP, ``ipv4_nat`` or ``ipv6_nat`` for your own subnets and managed bridges, and ``ipv6_address``
    for new external interfaces. ACLs need ``geneve`` in ``ovn_encap_type``. A new target cannot be another forward or load balancer.
  - >-
    Confirm the update with ``site -e ovn_accept_format=8``, or ``OVN_ACCEPT_FORMAT=8`` in the environment of module tasks. First,
    ``site --check`` **lists which of the following effects apply to your site.** Until you confirm, other changes to the networks ask too,
    and ``drift`` does not report their rows. Afterwards, earlier releases refuse to change the site. Restoring an earlier backup
    reopens the closed paths until you confirm again.
  - >-
    Effect on ACLs - a NIC with an ACL receives only what its own ingress rules allow, even from a sender whose egress rule allows it. Add
    the ingress rule that the list names, with addresses as its source if peers must stay blocked. To log blocked packets, set
    ``security_acls_default_ingress_logged`` on the receiver. Give ``allow-stateless`` rules to both ends, or their open connections can
    break. With ``flavor: incus``, narrow a blocking rule for broadcasts instead of allowing an exception. Give your low-level rules a
    priority above 150.
  - >-
    Effect on default actions - those of a network also apply to NICs without an ACL, so move them to the other NICs to keep these open.
    A pool with a blocking default needs ``allow_published_ports: true`` for Docker's ``-p``. Allow a DHCP server in another subnet explicitly.
  - >-
    Effect on gateways - with two chassis, the second gateway of each network and of each peering between sites becomes a cold standby.
    Evacuate a gateway before a reboot, or set ``ovn_max_gateways: 2``. Above 50 networks on a gateway, an uplink gets the shared switch.
    With ``shared_switch: false``, the 58th network is rejected.
  - >-
    Effect on guests - a NIC without an uplink no longer takes the default route or DNS server from another (keep that with
    ``other_nics: none``). ``ipv4_dhcp_routes`` no longer suppresses the default route (``ipv4_dhcp_gateway: none``). DHCPv4 announces
    ``dns_search``, so add ``dns_domain`` to it. Existing networks get today's defaults of ``dns_ipv4_mapped``, ``ipv4_nat_routes`` and
    ``ipv6_nat_routes``, unless you set them. OVN answers reverse lookups for a peer, unless that has a reverse zone.
  - >-
    Effect on source addresses - a NIC can no longer match an allow rule with another's address. Give an instance that forwards packets
    ``port_security: false``, or list its prefixes in its routes. On Debian 12, NICs with ACLs cannot use the UDP source port 53 for
    requests, so remove settings such as BIND's ``query-source port 53``.
  - >-
    Finally, if you turned off the aging of MAC bindings as a workaround, restore it for each such network with
    ``ovn-nbctl --no-leader-only set Logical_Router overlay-NAME-lr options:mac_binding_age_threshold=300``.
  - >-
    New refusals - runs stop before a change that breaks a met expectation (override with ``-e ovn_simulate=warn``), changes a resource
    of another origin (``-e ovn_networks_force=true``), overlaps another controller's ``upgrade`` (``-e ovn_upgrade_take_over=ID``), or
    shrinks a subnet under running health checks (``healthcheck: false`` for that run). A new pool that mixes instances with one and
    several hosts needs ``healthcheck: false``. Roles reject ``ovn_plan_id`` and
    ``ovn_plan_verify`` unless ``site`` ran first. Recreating an ACL or a listener needs a running ovn-northd.
  - >-
    Stricter checks - an expectation is unmet if a guest lacks a route, and ``strict`` and ``ovn_validate_strict`` fail on more warnings.
    Apply the remedy in the message. Replace ``tests/conftest.py`` in a Molecule scenario that you copied from 0.7.0.
removed_features:
  - >-
    Rename ``ovn_backup`` to ``ovn_undo_history``, ``ovn_backup_dir`` to ``ovn_undo_dir``, ``ovn_backup_keep`` to ``ovn_undo_keep``,
    ``ovn_rehearse`` to ``ovn_simulate``, and ``ovn_restore`` to ``ovn_restore_backup``, also in AWX schedules. An old name stops the run.
  - >-
    Replace the playbook and entry point ``restore`` with ``return_to_service``, the entry points ``judge`` with ``validate`` and ``learn``
    with ``warm_neighbours``, the entry point ``preflight`` of ``common`` with that role, and the options ``restore`` and ``restore_since``
    with ``rollback`` and ``rollback_since``. With AWX, run the ``awx`` playbook again.
  - >-
    Import the collection's playbooks instead of copying them. Their internal task files are gone, as are all filters except
    ``instance_addresses`` and ``port_name``. Eleven modules that serve only the roles are now marked ``(internal)``.
