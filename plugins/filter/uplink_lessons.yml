# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: uplink_lessons
  short_description: (internal) Select the neighbor cache warm-up pings for a gateway
  version_added: 0.1.0
  description:
    - Lists the router addresses to ping on the uplinks of a host after an uplink or network has changed.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: made
  options:
    _input:
      description:
        - The result of a loop of M(overlay.ovn.uplink) on this host.
      type: dict
      required: true
    made:
      description:
        - The result of M(overlay.ovn.networks).
      type: dict
      required: true

EXAMPLES: |
  - name: Select the neighbor cache warm-up pings for a gateway
    ansible.builtin.debug:
      msg: "{{ uplink_results | overlay.ovn.uplink_lessons(networks_result) }}"

RETURN:
  _value:
    description:
      - The C(address) of each router, and the C(ping) options that select its uplink bridge (C(through)).
    type: list
    elements: dict
