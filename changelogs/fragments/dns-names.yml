# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - Every NIC also resolves as ``INSTANCE.NETWORK.ovn``, in its network and the direct peers, so peers learn each other's instance names.
    Deployed networks get the names with the format update, and renaming a network changes them. ``dns_mode`` ``none`` turns them off.
  - The option ``dns_names`` gives further names to a NIC, a pool's fixed address, a forward or a load balancer. They follow the address,
    appear in zones, and can be used in expectations and ``explain``. Before replacing a record of the ``dns`` module with it, delete that record.
  - The roles also enable ``dns_ipv4_mapped`` for a network with containers if a peer has no IPv6, or ``dns_names`` has only an IPv4 listen
    address, so that Alpine images resolve these names.
