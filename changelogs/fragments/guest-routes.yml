# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - network, networks - a router without an IPv6 uplink advertises itself with a low preference in every network.
  - >-
    network, networks - an automatic subnet avoids the DNS servers and, where possible, the routes of the uplink. If no subnet is left,
    the task reports an error for ``ipv4_address`` or ``ipv6_address`` instead of an internal error.
