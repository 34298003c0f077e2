# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
argument_specs:
  main:
    short_description: Attach host interfaces and tunnels to OVN networks
    description:
      - Configures the chassis for the options C(bridge_external_interfaces) and C(tunnels) of the networks in C(ovn_networks), which the
        P(overlay.ovn.network#role) role documents. Interfaces and tunnels that are no longer listed are detached.
      - Detaching deletes the interfaces that the role created and restores the settings of the others, except that the parent of a VLAN
        stays up.
    author:
      - overlay.ovn contributors
    examples: |
      - name: Connect a physical interface to a network
        hosts: ovn_chassis
        vars:
          ovn_networks:
            - name: storage
              ipv4_address: 10.10.2.1/24
              bridge_external_interfaces: [{chassis: host1, name: eth2}]
        roles:
          - overlay.ovn.network
          - overlay.ovn.external_ports
    options:
      ovn_ovs_connection:
        description:
          - Socket addresses used to connect to the host's local Open vSwitch database.
        type: list
        elements: str
        default: ["unix:/var/run/openvswitch/db.sock"]
      ovn_state:
        description:
          - With V(absent), all external interfaces are detached and all tunnels are deleted.
        type: str
        choices: [present, absent]
        default: present
