# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: chassis_faults
  short_description: (internal) Validate chassis system IDs and tunnel addresses
  version_added: 0.1.0
  description:
    - Checks that each chassis in the inventory has a unique system ID and unique tunnel addresses.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: southbound
  options:
    _input:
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
  - name: Validate chassis system IDs and tunnel addresses
    ansible.builtin.debug:
      msg: "{{ identities | overlay.ovn.chassis_faults(true) }}"

RETURN:
  _value:
    description:
      - A message that lists all validation errors, or an empty string if there are none.
    type: str
