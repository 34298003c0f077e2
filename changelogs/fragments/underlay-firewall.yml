# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
security_fixes:
  - >-
    An instance behind a managed NAT bridge, or a container or VM behind any other masquerading bridge of an OVN host, could use its host's
    address to send tunnel packets into any network. It could also reach the cluster ports and, without TLS, the databases. The new role
    ``underlay_firewall``, which ``site`` and the ``chassis`` role apply by default, drops this traffic.
breaking_changes:
  - >-
    Run ``site`` on all hosts of every site to install the underlay firewall. Until then, ``status`` fails for hosts that forward packets,
    and ``drift`` can fail for any host.
    The firewall installs nftables and turns on connection tracking. If a database relay, or a client without TLS, runs behind a NAT bridge
    of an OVN host, first add its address to ``ovn_underlay_firewall_clients``. To opt out, set ``ovn_underlay_firewall`` to ``false``.
minor_changes:
  - chassis_membership_info - return the ``tunnel_addresses`` of all chassis.
