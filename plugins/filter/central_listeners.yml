# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: central_listeners
  short_description: see which databases ovn-ctl lets listen
  version_added: 0.1.0
  description:
    - Both, but for one whose listener the options turn off.
    - The roles of this collection use it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - Options for ovn-ctl, C(ovn_central_options).
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ ovn_central_options | overlay.ovn.central_listeners }}"

RETURN:
  _value:
    description:
      - Each with C(key), C(name), C(port) and C(unit).
    type: list
    elements: dict
