# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
release_summary: >-
  This is the first stable release of overlay.ovn. The collection deploys OVN (Open Virtual Network) on Linux hosts, and connects
  containers and virtual machines to virtual networks that you define in your inventory, with DHCP, DNS, NAT, firewall rules, floating IPs
  and load balancers. You can preview each network change, apply it in one transaction and roll it back. Playbooks handle TLS, database
  clusters, gateway failover, backups, upgrades and monitoring. The collection is tested on Debian 12 and 13. Nothing public will be
  removed from it, not even in a major release. Inventories and playbooks of 0.7.0 need no changes.
known_issues:
  - Connections that use NAT can break when a network's gateway moves to another host, also in planned maintenance. The same can happen when
    a network gets its second gateway, or the second one returns to service.
  - If ``ovn_undo_since`` rolls back both the deletion and the recreation of a network, the network keeps its later gateways too. Undo the
    changes one at a time instead.
  - Restoring a backup that was taken during a fail-safe upgrade leaves the aging of MAC bindings off, and ``status`` does not report it.
    The guide to upgrades has the command that turns it on.
  - In the Molecule scenario, testinfra's ``host.ansible()`` needs the option ``ansible --tree``, which ansible-core 2.23 is due to remove.
