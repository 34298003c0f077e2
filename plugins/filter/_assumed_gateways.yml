# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _assumed_gateways
  short_description: List the gateways that each uplink has on a converged site (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: hosts, wanted, membership
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    hosts:
      description:
        - The gateway hosts of this run.
      type: list
      required: true
    wanted:
      description:
        - The value of C(ovn_uplinks).
      type: list
      required: true
    membership:
      description:
        - A result of M(overlay.ovn.chassis_membership_info).
      type: dict
      required: true

EXAMPLES: |
  - name: List the gateways that each uplink has on a converged site
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._assumed_gateways(groups.ovn_gateways, ovn_uplinks, membership) }}"

RETURN:
  _value:
    description:
      - The system IDs of the gateways, by uplink name.
    type: dict
