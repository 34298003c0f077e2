# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _resource_errors
  short_description: Validate resource lists (internal)
  version_added: 0.1.0
  description:
    - Checks the option names, types, choices and sizes in role variables such as C(ovn_networks).
    - This filter is internal to the roles of this collection and can change in any release.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - The resource lists, by variable name.
      type: dict
      required: true

EXAMPLES: |
  - name: Validate resource lists
    ansible.builtin.debug:
      msg: "{{ {'ovn_networks': [{'name': 'net1'}]} | overlay.ovn._resource_errors }}"

RETURN:
  _value:
    description:
      - A message that lists the errors, or an empty string if the lists are valid.
    type: str
