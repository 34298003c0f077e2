# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Publish ports of instances on a host's own addresses
    version_added: 0.2.0
    description:
      - Configures a gateway host for the stored forwards and load balancers whose C(host) option names it. Run the
        P(overlay.ovn.uplink#role) and P(overlay.ovn.network#role) roles first.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Publish the inventory's forwards that have the option host
        hosts: ovn_chassis
        roles:
          - overlay.ovn.uplink
          - overlay.ovn.network
          - overlay.ovn.published_ports
    options:
      ovn_state:
        description:
          - With V(absent), the host stops publishing all ports.
        type: str
        choices: [present, absent]
        default: present
