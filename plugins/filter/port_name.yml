# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: port_name
  short_description: the name of the port of an instance's NIC
  version_added: 0.1.0
  description:
    - It is the C(iface-id) of the link on the host, and what rules of your own call the NIC. No database is asked.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: network, name
  options:
    _input:
      description:
        - The name of the instance, or its C(id) where it has one.
      type: str
      required: true
    network:
      description:
        - The network of the NIC.
      type: str
      required: true
    name:
      description:
        - The name of the NIC.
      type: str
      default: eth0
    networks:
      description:
        - The networks of the inventory, where some have C(base_name) or C(renamed_from).
      type: list
      elements: dict

EXAMPLES: |
  - name: Say what the port of www is called
    ansible.builtin.debug:
      msg: "{{ 'www' | overlay.ovn.port_name('net1', networks=ovn_networks) }}"

RETURN:
  _value:
    description:
      - The name of the row of the table Logical_Switch_Port.
    type: str
