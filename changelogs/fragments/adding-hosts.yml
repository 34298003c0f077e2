# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - site, return_to_service - a host joins an HA chassis group that has an active gateway only if its tunnels carry packets. Set
    ``ovn_gateway_tunnel_test=false`` to skip the test, or use the new ``tunnel_info`` module in your own playbooks.
  - site - warn about database, tunnel and IPsec ports that ufw blocks. Connection errors name the port and the commands that open it.
bugfixes:
  - network - a new gateway no longer displaces the active gateway of a network on a managed bridge.
  - site - the summary lists the hosts that stop being gateways.
  - status, networks_info - a NIC that no chassis has claimed since a reboot is reported as down.
  - uplink - the dnsmasq service of a managed bridge starts when AppArmor enforces the dnsmasq profile.
security_fixes:
  - central - ``status`` reports, and ``site`` repairs, rules that were added to or removed from the firewall of the cluster ports.
  - uplink - a managed bridge no longer prevents Docker from setting the ``FORWARD`` policy to ``DROP`` at boot.
