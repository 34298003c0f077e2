# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - ACLs - two rules were rejected in a provider network if one was logged and both named ACLs with the same NICs.
  - reachability - a reply to a NIC with an ``allow-stateless`` rule was reported as lost although OVN passes it within a chassis.
