# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _bgp_hosts
  short_description: List the hosts that announce networks by BGP (internal)
  version_added: 0.1.0
  description:
    - Selects the gateway hosts that have an uplink with BGP peers.
    - This filter is internal to the roles of this collection and can change in any release.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts
  options:
    _input:
      description:
        - The value of C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - The names of the hosts to consider.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: List the hosts that announce networks by BGP
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._bgp_hosts(groups.ovn_chassis) }}"

RETURN:
  _value:
    description:
      - The names of the selected hosts.
    type: list
    elements: str
