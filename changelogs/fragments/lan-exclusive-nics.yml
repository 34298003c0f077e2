# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network - an uplink can have several provider networks.
  - network_nic - the only NIC of a provider network can have ``security_promiscuous``. It can then use any MAC address and the uplink's
    ``vlan_tagged`` except VLAN 1, for example for a firewall, VRRP or nested guests. Its ACLs apply to all of that traffic.
  - network_nic, instance_nic role - the only NIC of a provider network can migrate with ``migrate_to`` or a list of hosts.
