# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: host_values
  short_description: collect what hosts have registered
  version_added: 0.1.0
  description:
    - One key of a registered result, of each host on which it holds something.
    - The roles of this collection use it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, variable, key
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - The hosts.
      type: list
      elements: str
      required: true
    variable:
      description:
        - What the result is registered as.
      type: str
      required: true
    key:
      description:
        - The key of the result.
      type: str
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.host_values(groups.ovn_chassis, 'result', 'stdout') }}"

RETURN:
  _value:
    description:
      - The values, by host.
    type: dict
