# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: instances_on
  short_description: (internal) List the instances on the given chassis
  version_added: 0.1.0
  description:
    - Finds the instances that have a NIC whose requested chassis is one of the given chassis.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: chassis
  options:
    _input:
      description:
        - The stored network configuration, from RV(overlay.ovn.networks_info#module:document).
      type: dict
      required: true
    chassis:
      description:
        - System IDs of the chassis to search.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: List the instances on the given chassis
    ansible.builtin.debug:
      msg: "{{ info.document | overlay.ovn.instances_on(['host2']) }}"

RETURN:
  _value:
    description:
      - The names of the matching instances.
    type: list
    elements: str
