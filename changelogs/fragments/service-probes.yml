# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - status playbook - test DHCP, instance names, DNS servers and full-size packets for each network and host, also for virtual machines
    (``dhcp-failed``, ``name-failed``, ``resolver-down``, ``resolver-unconfirmed``, ``packet-size``), and report another device that
    answers for a listen address (``address-conflict``).
  - status playbook - ``ovn_status_gateway_answers`` makes a silent gateway an error. ``uplink-gateway`` no longer warns about a router
    that ignores all ARP probes, because ``router-path`` tells whether it is down.
  - status playbook - ``backend-offline`` names the load balancer, and says when it has no backend left.
  - networks_info - return each network's DHCP versions, DNS domain and DNS servers in ``services``.
  - lab playbooks - the router answers DNS queries, also at the addresses in ``dns_nameservers``.
bugfixes:
  - status playbook - fail if the router probe is lost in the uplink's bridges, or in the routing or NAT of a host with a managed bridge.
    Such a packet was reported as answered, or as having reached the uplink.
breaking_changes:
  - status playbook - it now fails if no configured DNS server answers, or if a target answers only small pings. Correct
    ``dns_nameservers`` or the MTU, or add ``resolver-down`` or ``packet-size`` to ``ovn_status_ignore``. It also sends DNS queries and
    pings with the addresses of instances, and pings the default gateway of a host with a managed bridge. To prevent that, use
    ``ovn_status_skip`` or ``ovn_status_probe_routers``.
  - status playbook - it now fails if OVN does not answer DHCP or an instance's name, if another device answers for a listen address, or if
    the router probe is lost inside the gateway host. Follow the printed remedy, or exclude the check with ``ovn_status_ignore``.
