# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    network_acl - egress rules, ACL names and ``@internal`` identify NICs by port, so link-local, routed and forged addresses no longer
    avoid them. ``@external`` no longer matches neighbors. Run ``site`` to correct existing ACLs, after reading the update guide.
  - network_acl - a host on the uplink can no longer match ``@internal`` with a routed prefix, or enter through a peer network's router.
  - nic - with the userspace datapath, an instance could send ARP requests and IPv4 packets to its host, bypassing OVN.
minor_changes:
  - network, network_nic - add ``port_security``, which limits a NIC to its own addresses and filters its DHCP replies and router
    advertisements.
  - network_nic - add ``shared_addresses``, which reserves virtual IP addresses for several NICs.
bugfixes:
  - network_acl - ``allow-stateless`` no longer loses TCP and ping replies when another NIC in the network has a stateful rule.
