# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: gateway_members
  short_description: see which chassis are gateways of networks
  version_added: 0.1.0
  description:
    - The members of the gateway groups of networks, each once. Groups of others do not count.
    - The roles of this collection use it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - The result of M(overlay.ovn.chassis_membership_info).
      type: dict
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ membership | overlay.ovn.gateway_members }}"

RETURN:
  _value:
    description:
      - Their system-ids.
    type: list
    elements: str
