# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _failed_ping_expectations
  short_description: Convert unanswered test pings to reachability expectations (internal)
  version_added: 0.1.0
  description:
    - This filter is internal. The C(status) playbook uses it to check whether policy blocks a ping that got no reply.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: chassis
  options:
    _input:
      description:
        - The C(hostvars) variable, with the registered ping results.
      type: dict
      required: true
    chassis:
      description:
        - The inventory names of the chassis hosts.
      type: list
      elements: str
      required: true

EXAMPLES: |
  - name: Trace the unanswered pings through OVN
    overlay.ovn.reachability:
      expectations: "{{ hostvars | overlay.ovn._failed_ping_expectations(groups.ovn_chassis) }}"

RETURN:
  _value:
    description:
      - One expectation for M(overlay.ovn.reachability) per unanswered ping.
    type: list
    elements: dict
