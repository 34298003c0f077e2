# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: wired_gateways
  short_description: (internal) List the gateways that are attached to each uplink
  version_added: 0.1.0
  description:
    - Selects the gateway hosts that successfully attached all of their uplinks in this run.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts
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

EXAMPLES: |
  - name: List the gateways that are attached to each uplink
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.wired_gateways(groups.ovn_gateways) }}"

RETURN:
  _value:
    description:
      - The system IDs of the attached gateways, by uplink name.
    type: dict
