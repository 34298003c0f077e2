# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _upgrade_plan
  short_description: Plan the remaining steps of an upgrade (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and can change without notice.
    - Its keyword arguments are the variables of the C(upgrade) role, without the prefix C(ovn_upgrade_), and the other fields of
      the class C(Options) in C(plugin_utils/upgrade.py).
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: membership, timestamp
  options:
    _input:
      description:
        - The state that M(overlay.ovn.upgrade_info) returned, by host.
      type: dict
      required: true
    membership:
      description:
        - The result of M(overlay.ovn.chassis_membership_info).
      type: dict
      required: true
    timestamp:
      description:
        - The suffix of the backup name if a new upgrade starts.
      type: str
      required: true

EXAMPLES: |
  - name: Show the upgrade plan
    ansible.builtin.debug:
      msg: "{{ (states | overlay.ovn._upgrade_plan(membership, '20260101T120000Z')).summary }}"

RETURN:
  _value:
    description:
      - C(errors) lists the reasons why the upgrade must not start. If there are none, C(phases) lists the hosts and batch sizes of each
        phase, and C(summary) describes the plan.
    type: dict
