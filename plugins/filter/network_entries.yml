# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: network_entries
  short_description: (internal) Convert inventory networks to input for the networks module
  version_added: 0.1.0
  description:
    - Adds the gateway chassis and tunnel settings of the hosts to each network in the inventory.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: wired, underlay, rejected
  options:
    _input:
      description:
        - Networks, in the format of C(ovn_networks).
      type: list
      elements: dict
      required: true
    wired:
      description:
        - Gateway chassis by uplink name, as returned by P(overlay.ovn.wired_gateways#filter).
      type: dict
      required: true
    underlay:
      description:
        - Tunnel options to add to every network, as returned by P(overlay.ovn.tunnel_underlay#filter).
      type: dict
      required: true
    rejected:
      description:
        - Chassis that must not be added to any network.
      type: list
      elements: str
      version_added: 0.2.0
      default: []

EXAMPLES: |
  - name: Convert inventory networks to input for the networks module
    ansible.builtin.debug:
      msg: "{{ ovn_networks | overlay.ovn.network_entries(gateways, underlay) }}"

RETURN:
  _value:
    description:
      - Items for the O(overlay.ovn.networks#module:networks) option.
    type: list
    elements: dict
