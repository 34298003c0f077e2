# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - network - programs that use musl, as on Alpine Linux, resolve the names of instances that have no IPv6 address.
breaking_changes:
  - network - the name of an instance without IPv6 also has an IPv4-mapped address, which ``getent hosts`` prints. Connections still use IPv4.
    If a script reads that output, use ``getent ahostsv4``, or set ``dns_ipv4_mapped`` to false on the network.
