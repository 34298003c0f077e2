# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _tunnel_test_verdict
  short_description: Evaluate the tunnel test of new gateways (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: plan
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    plan:
      description:
        - The result of P(overlay.ovn._tunnel_test_plan#filter).
      type: dict
      required: true

EXAMPLES: |
  - name: Evaluate the tunnel test of new gateways
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._tunnel_test_verdict(plan) }}"

RETURN:
  _value:
    description:
      - The error message of each C(rejected) chassis, and C(lines) for the summary.
    type: dict
