# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: status_pings
  short_description: (internal) Select the test pings between instances
  version_added: 0.1.0
  description:
    - Plans one ping per IP version from each NIC in a network namespace to the next NIC in the same network, up to 20 pings per host.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: instances, outside
  options:
    _input:
      description:
        - The result of M(overlay.ovn.networks_info).
      type: dict
      required: true
    instances:
      description:
        - Instances, in the format of C(ovn_instances).
      type: list
      elements: dict
      required: true
    outside:
      description:
        - External IP addresses that each NIC should also ping.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: Send test pings from the instances on this host
    ansible.builtin.command: "ip netns exec {{ item.netns }} ping -n -q -c 1 -W 3 {{ item.address }}"
    loop: "{{ (info | overlay.ovn.status_pings(ovn_instances))[inventory_hostname] | default([]) }}"
    changed_when: false

RETURN:
  _value:
    description:
      - The pings to send, by inventory host name. Each ping has C(from), C(netns), C(to) and C(address).
    type: dict
