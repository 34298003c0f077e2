# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Move gateways away from an uplink that has lost its carrier
    version_added: 0.4.0
    description:
      - Installs or removes the systemd services C(overlay-ovn-uplink-monitor) on the gateways and C(overlay-ovn-uplink-failover) on the
        central hosts. Apply the role to both groups.
      - The services also take the health-checked load balancer backends of a crashed host out of service, and keep an isolated gateway
        from attracting inbound traffic.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Move the gateways when an uplink fails
        hosts: ovn_central:ovn_chassis
        roles:
          - overlay.ovn.uplink_failover
    options:
      ovn_uplink_failover:
        description:
          - Whether the C(site) playbook installs the services. Set it for the central hosts and the gateways.
          - By default, it does so in a site with at least three chassis and two gateways, except on hosts that lack ovsdbapp or set
            C(ovn_manage_services) to V(false).
        type: bool
      ovn_uplink_failover_hold_time:
        description:
          - Number of seconds, from V(1) to V(3600), for which a failed uplink must keep its carrier before the gateway is a standby again.
          - Its networks return only if their current gateway fails, or with the C(return_to_service) playbook.
        type: int
        default: 30
      ovn_state:
        description:
          - Whether the services are installed or removed.
        type: str
        choices: [present, absent]
        default: present
