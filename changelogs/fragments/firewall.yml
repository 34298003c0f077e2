# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - underlay_firewall role - a host that cannot install nftables or load the new rules gets a warning instead of failing, unless
    ``ovn_underlay_firewall`` is explicitly true. ``status`` still fails if that host forwards packets.
  - underlay_firewall role - an address that OVN does not use, such as that of a VPN, no longer fails ``status`` or ``drift``. The rules
    omit IPv6 addresses if OVN uses only IPv4.
  - host_firewall role - admit the address from which a host really connects to the databases. A second address on a chassis could delete
    its rule, and a changed route could delete a rule from its firewalld zone.
  - Firewall warnings - iptables 1.8.7 no longer causes a false warning. The printed commands neither add native nftables rules to a table
    of iptables, nor reload firewalld, which discards runtime rules.
  - The underlay firewall, ``status`` and the container drivers work where ``ip -details`` crashes, as on Ubuntu 24.04 with a VXLAN device.
  - instance_nic role - no longer return ``skipped`` from an action, which ansible-core is going to reject.
  - The services for uplink failover, metrics, backups, IPsec, BGP, DNS zones and the Docker driver no longer miss a restart or reload when
    a run fails after it has written their files.
security_fixes:
  - Managed bridges - restarting a bridge's unit after the nftables rules were flushed restored NAT without the underlay firewall. Both are
    now loaded together.
minor_changes:
  - The services for uplink failover, metrics, backups and the Docker driver run in a systemd sandbox. The next run of ``site`` restarts
    them, which interrupts no traffic.
