# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
breaking_changes:
  - >-
    network_acl - if an ingress ``allow`` rule names an address, an address set or an ACL, the NICs of its network and of its peers can no
    longer send to it with another NIC's address, or with an outside address that the rule lists. Undeclared addresses of the subnet still
    work. If an instance forwards packets between its neighbors, as with direct server return, set ``port_security: false`` on its NIC. If
    it routes a prefix that such a rule lists, add the prefix to its ``ipv4_routes`` or ``ipv6_routes``. Give low-level ``from-lport``
    rules that block traffic in these networks a priority above 7.
  - >-
    network_acl - default actions now block UDP to ports 67 and 547, except to the broadcast address, the router, link-local addresses,
    ff02::1:2 and, in a provider network, the uplink's IPv4 subnet. If an instance with ACLs relays DHCP or renews its lease at a server in
    another subnet, allow that server in an egress rule.
  - >-
    network_acl - on OVN releases with CVE-2025-0650, such as Debian 12's, a NIC with ACLs can no longer open or accept a UDP connection from
    source port 53, even if a rule allows it. DNS replies still pass. Remove settings such as BIND's ``query-source port 53``.
security_fixes:
  - network_acl - without ``port_security``, an instance could match an ``allow`` rule by forging the address of another NIC.
  - network_acl - without ``port_security``, an instance could skip the ACLs of its network by using the MAC address of OVN's health checks.
  - network_acl - a NIC whose ACLs allowed nothing could exchange datagrams with UDP ports 67 and 547 of any machine.
  - >-
    network_acl - UDP from source port 53 no longer bypasses ACLs on OVN releases with CVE-2025-0650, so the warning about it is gone.
    The ``upgrade`` playbook deletes the additional rows once OVN has the fix.
