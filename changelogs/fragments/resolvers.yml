# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - network - default actions no longer block a DNS server inside the network. The network's own instances can now reach port 53 of each
    address in ``dns_nameservers``, unless an explicit rule blocks it.
  - network - DNS replies also arrive if no rule and no default action is ``allow``. Such a network now uses connection tracking, like all
    others with ACLs. That can drop TCP which passes a NIC in only one direction, unless an ``allow-stateless`` rule matches it.
