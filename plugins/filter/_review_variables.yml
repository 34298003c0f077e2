# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _review_variables
  short_description: (internal) Check the spelling of host variables
  version_added: 0.1.0
  description:
    - Warns about misspelt and empty C(ovn_*) variables, and finds settings that have to be normalized.
    - This filter is internal to the roles of this collection and can change in any release.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, other_names
  options:
    _input:
      description:
        - The C(hostvars) variable.
      type: dict
      required: true
    hosts:
      description:
        - The hosts whose variables are checked.
      type: list
      elements: str
      required: true
    other_names:
      description:
        - Additional variable names to check, such as those of play variables.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: Check the spelling of host variables
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._review_variables(ansible_play_hosts_all) }}"

RETURN:
  _value:
    description:
      - The C(host), C(name) and canonical C(value) of each setting that has to be normalized.
    type: list
    elements: dict
