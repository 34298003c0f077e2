# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: status
  short_description: tell how the networks of a cluster are
  version_added: 0.1.0
  description:
    - Makes tables and a list of faults of what M(overlay.ovn.networks_info) returns.
    - The playbook C(status) shows them.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hostvars, central, chassis, clients
  options:
    _input:
      description:
        - The result of M(overlay.ovn.networks_info) with O(overlay.ovn.networks_info#module:sb_connection).
      type: dict
      required: true
    hostvars:
      description:
        - The variables of all hosts, C(hostvars). They have what came of the pings that P(overlay.ovn.status_pings#filter) gives, and what
          M(overlay.ovn.cluster_info) said of the central hosts.
      type: dict
      required: true
    central:
      description:
        - The central hosts.
      type: list
      elements: str
      required: true
    chassis:
      description:
        - The hosts that should be registered as chassis.
      type: list
      elements: str
      required: true
    clients:
      description:
        - Other hosts that have certificates.
      type: list
      elements: str
      default: []

EXAMPLES: |
  - name: Show the cluster, and fail where something is wrong
    ansible.builtin.assert:
      that: __told.faults | length == 0
      fail_msg: "{{ __told.lines + __told.faults }}"
    vars:
      __told: "{{ info | overlay.ovn.status(hostvars, groups.ovn_central, groups.ovn_chassis) }}"

RETURN:
  _value:
    description:
      - C(lines) are tables of the chassis, networks, NICs and pings, C(faults) what is wrong. Both are lists of texts.
    type: dict
