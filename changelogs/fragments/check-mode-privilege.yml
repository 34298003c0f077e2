# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - nic, nics, uplink, ovs_port, ovs_bond - check mode fails as the real run does when links are to be changed without ``CAP_NET_ADMIN``.
  - reachability - an address that nobody has is no longer blamed on port security, or on the ACL of another NIC.
