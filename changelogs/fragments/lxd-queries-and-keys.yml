# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - Add the ``acl_log`` playbook and the ``acl_log_info`` module, which collect ACL log entries from the chassis.
  - >-
    The ``site`` playbook now attaches the ``bridge_external_interfaces`` and creates the ``tunnels`` of networks, with the new
    ``external_ports`` role and module. Before you update, remove any unwanted interfaces and tunnels from the inventory.
  - network - add ``security_acls_default_log_rate_limit`` and ``tunnels[].chassis``, and accept ``tunnel.NAME.*`` keys.
  - network_acl - add ``renamed_from`` and ``log_rate_limit``.
  - network_nic - add ``mtu``, ``ipv4_gateway``, ``ipv6_gateway`` and ``connected``.
  - networks_info - return ``allocations`` and ``address_ranges``.
  - uplink - add ``vlan_tagged``.
