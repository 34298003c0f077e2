# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    ACLs - both ends must allow a connection. An ingress rule no longer admits a neighbor whose own egress rules and default action block
    the packet. Before you confirm the format update, add the egress rules that it lists. If you followed the manual, check these first.
    A jump namespace needs ``{action: allow, protocol: tcp, destination_port: 22, destination: ssh}``, or Ansible loses its instances.
    VRRP needs ``{action: allow, destination: lb}``, or each node takes the shared address. A web server or container needs a rule for its
    database. A DHCP server in an instance, and a server with an ``allow-stateless`` ingress rule, need one for their replies.
  - >-
    ACLs - between NICs, egress rules apply in the direction ``from-lport`` with ``apply-after-lb``, where the receiver is not known yet.
    An egress allow rule that names an ACL passes all broadcasts and multicasts unless it is for TCP, and no longer matches other MAC
    addresses behind a promiscuous NIC. Use addresses in such a rule. A low-level ``to-lport`` rule no longer overrides the sender, so add
    an egress rule. The format update lists each case. A NIC's egress rules no longer apply when it reaches itself through a forward.
security_fixes:
  - >-
    ACLs - a NIC whose default egress action is ``reject`` or ``drop`` could reach every port that an ingress rule of a neighbor allowed.
bugfixes:
  - >-
    ACLs - an egress rule with ``flavor: incus`` that blocked ``@internal`` could fail the health checks of a load balancer, and so
    could an ingress ``drop`` rule without conditions on OVN 26.03. No ACL of a backend does that now.
