# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    A NIC or port that is added together with an ACL no longer misses broadcasts and multicasts on OVN 25.03 to 26.03. The ``site``
    playbook repairs existing ports, and so do the ``networks`` and ``topology`` modules with ``sb_connection`` (``repaired_ports``).
  - >-
    The northbound modules also avoid the bugs of ovn-northd that affect a port whose ``enabled`` or multicast options change, and a parent
    that is created after its virtual port.
  - >-
    On OVN 23.09 and later, a router keeps answering ARP and neighbor solicitations for a forward with a default target whose
    last TCP port is removed, and for any address that leaves one of several load balancers. To repair an affected address,
    run ``ovn-appctl -t ovn-northd inc-engine/recompute`` on the central hosts.
