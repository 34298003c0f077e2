# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: tunnel_underlay
  short_description: (internal) Determine the MTU of the tunnel underlay
  version_added: 0.1.0
  description:
    - Uses host facts to find the smallest MTU among the interfaces that have a tunnel address.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - Inventory names of the chassis hosts.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Determine the MTU of the tunnel underlay
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn.tunnel_underlay(groups.ovn_chassis) }}"

RETURN:
  _value:
    description:
      - The C(encap_mtu) option for M(overlay.ovn.network), and C(encap_ip) if any tunnel uses IPv6. The dictionary is empty if the facts of
        any host are missing.
    type: dict
