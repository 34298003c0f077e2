# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    ACLs - after a DNS query in a broadcast frame, an instance could reach UDP port 53 of any address despite its egress rules. Networks
    with ACLs now drop such queries.
bugfixes:
  - ACLs - two rules were rejected in a provider network if one was logged and both named ACLs with the same NICs.
  - reachability - a reply to a NIC with an ``allow-stateless`` rule was reported as lost although OVN passes it within a chassis.
