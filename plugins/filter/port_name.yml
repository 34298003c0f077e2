# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: port_name
  short_description: Get the logical switch port name of an instance NIC
  version_added: 0.1.0
  description:
    - Computes the port name without contacting a database. Use the name as the C(iface-id) of a host interface, or in your own match
      expressions.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: network, name
  options:
    _input:
      description:
        - The C(id) of the instance if it has one, otherwise its name.
      type: str
      required: true
    network:
      description:
        - Name of the network that the NIC is attached to.
      type: str
      required: true
    name:
      description:
        - Name of the NIC within the instance.
      type: str
      default: eth0
    networks:
      description:
        - The value of C(ovn_networks). Required if the network uses C(base_name) or C(renamed_from).
      type: list
      elements: dict

EXAMPLES: |
  - name: Get the logical switch port name of an instance NIC
    ansible.builtin.debug:
      msg: "{{ 'www' | overlay.ovn.port_name('net1', networks=ovn_networks) }}"

RETURN:
  _value:
    description:
      - The name of the NIC's C(Logical_Switch_Port) row.
    type: str
