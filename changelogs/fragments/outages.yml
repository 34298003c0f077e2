# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - metrics role - add metrics for gateways and load balancer backends, and the alerts ``OVNNetworkWithoutGateway``, ``OVNGatewayMissing``,
    ``OVNGatewayDemoted``, ``OVNBackendOffline`` and ``OVNLoadBalancerDown``.
bugfixes:
  - status playbook - drift of one NIC or network no longer hides the offline backends and lost pings of others, and a fault beyond the
    uplink no longer hides lost pings between instances. ``backend-offline`` names the instance.
breaking_changes:
  - metrics role - to get the new alerts, run ``site`` and copy ``ovn.rules.yml`` to Prometheus again.
  - status playbook - the playbook now fails if a managed bridge is down or has lost its NAT rules, IP forwarding or dnsmasq, or if a
    firewall blocks the bridge or a published port for all clients. Earlier releases only warned about these outages. Resolve such warnings
    before you update. The checks keep the
    IDs ``bridge-drift``, ``bridge-firewall`` and ``published-port-firewall``, so ``ovn_status_ignore`` still applies.
