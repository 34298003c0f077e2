# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - ovs_bond - add ``mtu_request``, also for the items of ``ovn_ovs_bonds``.
  - ovs_bond, ovs_port - ``trunks`` accepts ranges such as ``128-138``.
  - ovs_bond, ovs_bridge, ovs_port - warn when one setting disables another, such as ``trunks`` on an access port or ``balance-tcp`` without
    LACP.
  - acl, topology - warn when a port group's ACL also applies to ports outside the group. The option ``strict`` accepts this warning.
  - logical_switch_port, topology - warn about a ``localnet`` or ``l2gateway`` port that has no addresses, or that keeps its VLAN although
    ``tag_request`` is 0. The option ``strict`` accepts these warnings.
bugfixes:
  - ovs_bond, ovs_patch, ovs_port, ovs_ssl - check mode warns instead of failing if a bridge or the TLS configuration does not exist yet,
    because an earlier task may create it. With the new option ``require_bridge``, ``ovs_bond`` and ``ovs_patch`` still fail.
