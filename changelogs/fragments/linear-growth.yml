# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - networks, network_zone - CPU time no longer grows with the square of the number of ACL rules, ACLs, forwards, load balancers or
    DNS records.
