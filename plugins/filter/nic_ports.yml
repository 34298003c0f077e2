# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: nic_ports
  short_description: (internal) Convert inventory NICs to input for the networks module
  version_added: 0.1.0
  description:
    - Builds the NIC list for M(overlay.ovn.networks). A NIC that is moving keeps its current requested chassis until the new host has
      attached it.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: places, hosts, running, all_go
  options:
    _input:
      description:
        - The C(nics) list returned by P(overlay.ovn.host_nics#filter).
      type: list
      elements: dict
      required: true
    places:
      description:
        - The current requested chassis of each logical port, as returned by P(overlay.ovn.nic_places#filter).
      type: dict
      required: true
    hosts:
      description:
        - Inventory names of the hosts for whose NICs logical ports are created.
      type: list
      elements: str
      required: true
    running:
      description:
        - Hosts in the current run and hosts that were removed from the inventory. The port of an absent NIC is deleted only if its host is
          in this list.
      type: list
      elements: str
      required: true
    all_go:
      description:
        - Whether all NICs are being deleted. If true, a port is deleted even if its requested chassis differs from the inventory.
      type: bool
      required: true

EXAMPLES: |
  - name: Convert inventory NICs to input for the networks module
    ansible.builtin.debug:
      msg: "{{ assigned.nics | overlay.ovn.nic_ports(places, ansible_play_hosts, ansible_play_hosts, false) }}"

RETURN:
  _value:
    description:
      - Items for the C(network_nics) option of M(overlay.ovn.networks).
    type: list
    elements: dict
