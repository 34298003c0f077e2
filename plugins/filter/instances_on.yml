# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: instances_on
  short_description: see which instances are on some chassis
  version_added: 0.1.0
  description:
    - The instances of which a port asks for one of these chassis.
    - The roles of this collection use it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: chassis
  options:
    _input:
      description:
        - The RV(overlay.ovn.networks_info#module:document) that the database remembers.
      type: dict
      required: true
    chassis:
      description:
        - The system-ids.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ info.document | overlay.ovn.instances_on(['host2']) }}"

RETURN:
  _value:
    description:
      - Their names.
    type: list
    elements: str
