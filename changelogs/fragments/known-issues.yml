# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
known_issues:
  - >-
    The ``status`` playbook does not report a host certificate from an untrusted CA while the daemon's earlier connection is still open.
    The daemon fails at its next connection.
  - >-
    Connections that use NAT can still break when a gateway crashes, and in some planned moves, such as on a managed bridge or the userspace
    datapath. The guide to maintenance lists the cases.
  - >-
    Before OVN 26.03, a trunk NIC cannot reach a MAC address that it uses in another VLAN. Use VRRP and CARP IDs that are unique on the
    trunk.
  - >-
    As in 1.0.0, if ``ovn_undo_since`` rolls back both the deletion and the recreation of a network, the network keeps its later gateways
    too. Undo the changes one at a time instead.
  - >-
    As in 1.0.0, restoring a backup that was taken during a fail-safe upgrade leaves the aging of MAC bindings off, and ``status`` does not
    report it. The guide to upgrades has the command that turns it on.
  - >-
    As in 1.0.0, testinfra's ``host.ansible()`` in the Molecule scenario needs the option ``ansible --tree``, which ansible-core 2.23 is due
    to remove.
