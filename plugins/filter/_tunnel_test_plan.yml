# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _tunnel_test_plan
  short_description: Plan the tunnel test of new gateways (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: state
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    state:
      description:
        - The fields of C(Run) in C(plugins/plugin_utils/gateway_admission.py).
      type: dict
      required: true

EXAMPLES: |
  - name: Plan the tunnel test of new gateways
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._tunnel_test_plan(state) }}"

RETURN:
  _value:
    description:
      - The chassis to test. The result is empty if no host joins an HA chassis group that has an active gateway.
    type: dict
