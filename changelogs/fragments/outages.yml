# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - metrics role - add metrics for gateways and load balancer backends, and the alerts ``OVNNetworkWithoutGateway``, ``OVNGatewayMissing``,
    ``OVNGatewayDemoted``, ``OVNBackendOffline`` and ``OVNLoadBalancerDown``. To use them, run ``site`` and copy ``ovn.rules.yml`` again.
