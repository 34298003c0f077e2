# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Encrypt the tunnels between chassis with IPsec
    description:
      - Runs strongSwan and ovs-monitor-ipsec with certificates from the chassis CA, and blocks unencrypted Geneve packets.
      - Run the role on all chassis in one play, after the chassis role and before the network role.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Encrypt the tunnels, and lower the MTU of the inventory's networks and NICs
        hosts: ovn_chassis
        vars:
          ovn_ipsec: true
        roles:
          - overlay.ovn.chassis
          - overlay.ovn.ipsec
          - overlay.ovn.uplink
          - overlay.ovn.network
          - overlay.ovn.instance_nic
    options:
      ovn_ipsec:
        description:
          - Whether to encrypt all Geneve tunnels. Set it for the group C(all).
          - If the variable is unset, an existing site keeps its current state, and a new site is not encrypted.
        type: bool
      ovn_ipsec_packages:
        description:
          - Packages that provide ovs-monitor-ipsec and strongSwan with its C(ipsec) command.
        type: list
        elements: str
        default: [openvswitch-ipsec, strongswan-starter, strongswan-charon, libstrongswan-standard-plugins]
      ovn_ipsec_timeout:
        description:
          - Maximum time to wait for the IPsec services and for encrypted packets, in seconds.
          - If the tunnels do not work this long after encryption was enabled, the role disables it again and fails.
        type: int
        default: 60
