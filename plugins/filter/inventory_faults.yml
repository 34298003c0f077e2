# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: inventory_faults
  short_description: (internal) Validate the references in an OVN inventory
  version_added: 0.1.0
  description:
    - Checks that the hosts, uplinks, networks and instances in the inventory are consistent with each other.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: chassis, gateways, identities, southbound
  options:
    _input:
      description:
        - A dictionary with any of the role variables C(ovn_uplinks), C(ovn_networks), C(ovn_instances) and C(ovn_state).
      type: dict
      required: true
    chassis:
      description:
        - Inventory names of the chassis hosts.
      type: list
      elements: str
      required: true
    gateways:
      description:
        - Inventory names of the gateway hosts.
      type: list
      elements: str
      required: true
    identities:
      description:
        - The host name, system ID and tunnel addresses of each chassis, as returned by P(overlay.ovn.chassis_identities#filter).
      type: list
      elements: dict
      required: true
    southbound:
      description:
        - Whether a southbound database endpoint is known.
      type: bool
      required: true

EXAMPLES: |
  - name: Validate the references in an OVN inventory
    ansible.builtin.debug:
      msg: "{{ lists | overlay.ovn.inventory_faults(groups.ovn_chassis, groups.ovn_gateways, identities, true) }}"

RETURN:
  _value:
    description:
      - A message that lists all validation errors, or an empty string if there are none.
    type: str
