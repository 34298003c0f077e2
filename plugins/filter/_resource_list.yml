# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _resource_list
  short_description: Normalize a resource list (internal)
  version_added: 0.1.0
  description:
    - Converts the keys and values of a role variable such as C(ovn_networks) to their canonical form.
    - This filter is internal to the roles of this collection and can change in any release.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: variable
  options:
    _input:
      description:
        - The value of the role variable.
      type: raw
      required: true
    variable:
      description:
        - The name of the role variable.
      type: str
      required: true

EXAMPLES: |
  - name: Normalize a resource list
    ansible.builtin.debug:
      msg: "{{ [{'name': 102}] | overlay.ovn._resource_list('ovn_networks') }}"

RETURN:
  _value:
    description:
      - The normalized resources.
    type: list
    elements: dict
