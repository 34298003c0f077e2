# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: texts_for_lists
  short_description: name the lists of an inventory that were given as texts
  version_added: 0.1.0
  description:
    - That is what becomes of C(-e ovn_networks=...), and of the answer to a survey. The playbooks refuse it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: host
  options:
    _input:
      description:
        - The variables of all hosts.
      type: dict
      required: true
    host:
      description:
        - Whose variables are looked at.
      type: str
      required: true

EXAMPLES: |
  - name: All lists are lists
    ansible.builtin.assert:
      that: hostvars | overlay.ovn.texts_for_lists(inventory_hostname) | length == 0

RETURN:
  _value:
    description:
      - The names of these variables.
    type: list
    elements: str
