# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    modules - on a host of the ``central`` role, a module that writes now finds the RAFT leader of either database without connection
    options. It used to fail unless the local server was the leader.
  - >-
    instance_nic role - warn, with both hosts, if separate calls in one play put an instance on different hosts, as a loop over
    ``host_vars`` does if two hosts use the same name.
  - >-
    network, networks - a physical uplink needs ``ipv4_ovn_ranges`` only once a network with a router uses it.
  - The guide to roles shows an application role that owns its NICs, ACL and load balancer.
bugfixes:
  - >-
    provider networks - the ACL of one NIC no longer breaks one-way TCP through a NIC without ACLs, such as a VPN gateway.
  - >-
    provider networks - a NIC without port security can send protocols other than IP and ARP, such as PPPoE and Wake-on-LAN, as far as
    its ACLs allow, and OVN announces its move to the physical network. The next run of ``site`` updates existing networks.
  - >-
    instance_nic role - check mode accepts a network or an ACL that the imported ``site`` playbook would create, and an ACL of an earlier
    ``network_acl`` task.
  - >-
    network_load_balancer - check mode warns instead of failing if a pool lists an instance without a NIC, which an earlier task may create.
  - instance_nic and network roles - an inventory without central hosts causes a clear error.
  - networks - an invalid gateway no longer causes a second error that the uplink has none.
