# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - network - an update from 0.3.0 or earlier, or a takeover from LXD or Incus, no longer adds NAT to the routes of NICs, which closed their
    connections. Networks that 0.4.0 has updated keep that NAT. Set ``ipv4_nat_routes`` and ``ipv6_nat_routes`` to change or pin it.
  - network role - the default of ``dns_ipv4_mapped`` applies only to new networks. An existing network keeps its DNS answers until the
    inventory sets the option. The mapped addresses could break a server that binds to its own name.
