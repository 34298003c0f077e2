# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Announce OVN networks to upstream routers by BGP
    description:
      - Installs FRR on a gateway host and announces the prefixes of each uplink's networks to the uplink's BGP peers. The peers are the
        option C(bgp_peers) of C(ovn_uplinks), which is described in the P(overlay.ovn.uplink#role) role.
      - The role reads the prefixes from the northbound database, so run it after the networks and NICs are configured.
      - The role runs its own instance of C(bgpd), and does not change other FRR configuration.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Announce the networks to the upstream router
        hosts: ovn_gateways
        vars:
          ovn_bgp_asn: 65001
          ovn_uplinks:
            - name: UPLINK
              parent: eth1
              ipv4_gateway: 198.18.1.1/24
              ipv4_ovn_ranges: [198.18.1.100-198.18.1.199]
              bgp_peers: [{name: tor, address: 198.18.1.1, asn: 65000}]
        roles:
          - overlay.ovn.bgp
    options:
      ovn_bgp_asn:
        description:
          - Autonomous system number (ASN) of the gateway host, from 1 to 4294967294. Required if an uplink has BGP peers.
        type: int
      ovn_bgp_router_id:
        description:
          - BGP router ID of the gateway host, written as an IPv4 address. Set it per host.
          - Defaults to the host's IPv4 address in O(ovn_bgp_source_addresses), its IPv4 tunnel address or its default IPv4 address, in that
            order.
        type: str
      ovn_bgp_source_addresses:
        description:
          - Local addresses from which the gateway host connects to its BGP peers, at most one per IP version. By default, the host's
            routing table determines the address.
        type: list
        elements: str
        default: []
      ovn_bgp_packages:
        description:
          - Packages that provide FRR's C(bgpd) and C(vtysh).
        type: list
        elements: str
        default: [frr]
      ovn_state:
        description:
          - Whether the host should announce networks by BGP. V(absent) withdraws all prefixes and deletes the BGP service, but keeps the
            FRR package.
        type: str
        choices: [present, absent]
        default: present
  refresh:
    short_description: Update the BGP prefixes on all gateway hosts
    description:
      - Reads the prefixes from the northbound database and updates every gateway host on which BGP is configured, including hosts outside
        the play. Use this entry point after your own tasks have changed networks, forwards, load balancers or NICs.
    author:
      - overlay.ovn contributors
    options: {}
