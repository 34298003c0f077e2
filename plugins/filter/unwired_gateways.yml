# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: unwired_gateways
  short_description: (internal) Find gateways that are being detached from an uplink
  version_added: 0.1.0
  description:
    - Finds the chassis that are still gateways of a network although C(ovn_uplink_parents) sets its uplink to V(none) on their host.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, uplinks, networks, gateways
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - Inventory names of the gateway hosts.
      type: list
      elements: str
      required: true
    uplinks:
      description:
        - Uplinks, in the format of C(ovn_uplinks).
      type: list
      elements: dict
      required: true
    networks:
      description:
        - Networks, in the format of C(ovn_networks). If a name occurs more than once, the last item is used.
      type: list
      elements: dict
      required: true
    gateways:
      description:
        - The current gateway memberships, as returned by M(overlay.ovn.chassis_membership_info).
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Read the gateway memberships
    overlay.ovn.chassis_membership_info:
    register: known

  - name: Find gateways that are being detached from an uplink
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.unwired_gateways(groups.ovn_gateways, ovn_uplinks, ovn_networks, known.gateways) }}"

RETURN:
  _value:
    description:
      - The networks from which each gateway chassis must be removed, by system ID.
    type: dict
