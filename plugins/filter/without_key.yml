# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: without_key
  short_description: leave a key out of each entry
  version_added: 0.1.0
  description:
    - The same entries without one of their keys.
    - The roles of this collection use it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: key
  options:
    _input:
      description:
        - The entries.
      type: list
      elements: dict
      required: true
    key:
      description:
        - What to leave out.
      type: str
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ ovn_uplinks | overlay.ovn.without_key('state') }}"

RETURN:
  _value:
    description:
      - The entries.
    type: list
    elements: dict
