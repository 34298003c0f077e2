# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - explain playbook, reachability - show the addresses and ports to which a forward or load balancer sends a connection (``forwarded_to``).
  - networks - an error that an unlisted resource causes says how to delete that resource.
  - uplink, networks - errors about ``vlan_tagged`` say how to get a trunk. New warnings name the VLANs that no NIC gets, that no other port
    of the bridge carries, that differ on the host of a promiscuous NIC, or that YAML reads in base 60, such as ``10:20``. An inventory that
    passed a strict validation still does.
bugfixes:
  - central role, nb_connection, sb_connection - do not wait three seconds for the status of each listener of a RAFT cluster, which never
    reports one.
