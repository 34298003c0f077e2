# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - network - default actions no longer block a DNS server inside the network. The network's own instances can now reach port 53 of each
    address in ``dns_nameservers``, unless an explicit rule blocks it.
  - network - DNS replies also arrive if no ACL has an ``allow`` rule. Such a network now uses connection tracking, like others with ACLs.
    TCP that passes a NIC in only one direction may then need an ``allow-stateless`` rule.
