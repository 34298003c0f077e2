# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: gateway_members
  short_description: (internal) List the gateway chassis of all managed networks
  version_added: 0.1.0
  description:
    - Returns the members of the networks' HA chassis groups without duplicates. Unmanaged groups are ignored.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - The result of M(overlay.ovn.chassis_membership_info).
      type: dict
      required: true

EXAMPLES: |
  - name: List the gateway chassis of all managed networks
    ansible.builtin.debug:
      msg: "{{ membership | overlay.ovn.gateway_members }}"

RETURN:
  _value:
    description:
      - The system IDs of the gateway chassis.
    type: list
    elements: str
