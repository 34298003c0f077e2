# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - network_acl - without ``port_security``, an instance could match an ``allow`` rule by forging the address of another NIC.
  - network_acl - without ``port_security``, an instance could skip the ACLs of its network by using the MAC address of OVN's health checks.
  - network_acl - a NIC whose ACLs allowed nothing could exchange datagrams with UDP ports 67 and 547 of any machine.
  - >-
    network_acl - UDP from source port 53 no longer bypasses ACLs on OVN releases with CVE-2025-0650, so the warning about it is gone.
    The ``upgrade`` playbook deletes the additional rows once OVN has the fix.
