# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - ACLs - an egress rule or default action that allowed a packet also opened its receiver, whatever the receiver's ACLs said.
  - ACLs - default actions were ignored for NICs without an ACL, and an empty list in a rule matched everything.
  - ACLs - they did not hold over VXLAN tunnels, so that combination is now rejected.
  - managed bridges - instances could read the host's credentials from a cloud metadata service, and the host routed between its interfaces.
  - network - machines on an uplink could use an OVN router as their next hop to private subnets.
  - site - a second inventory overwrote ACLs, address sets and networks of the same name.
