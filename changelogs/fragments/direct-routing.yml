# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network - add ``allow_direct_routing``, which lets machines on an uplink route to the network's private addresses.
security_fixes:
  - >-
    interconnect - a machine on the uplink could send packets to a peer in another site by using a source address of the local network, if
    that network had no ACLs. The router now drops all packets from the uplink to another site.
bugfixes:
  - network_forward, network_load_balancer - an automatic listen address is no longer allocated inside a NAT subnet on the same uplink.
