# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: without_key
  short_description: (internal) Remove a key from each dictionary in a list
  version_added: 0.1.0
  description:
    - Returns copies of the dictionaries without the given key.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: key
  options:
    _input:
      description:
        - The dictionaries from which to remove the key.
      type: list
      elements: dict
      required: true
    key:
      description:
        - Name of the key to remove from each dictionary.
      type: str
      required: true

EXAMPLES: |
  - name: Remove a key from each dictionary in a list
    ansible.builtin.debug:
      msg: "{{ ovn_uplinks | overlay.ovn.without_key('state') }}"

RETURN:
  _value:
    description:
      - The dictionaries without the key.
    type: list
    elements: dict
