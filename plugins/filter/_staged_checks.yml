# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _staged_checks
  short_description: Concatenate the survey checks of several roles (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: stages
  options:
    _input:
      description:
        - One list of checks per role.
      type: list
      required: true
    stages:
      description:
        - The names of the roles, in the same order.
      type: list
      required: true

EXAMPLES: |
  - name: Concatenate the survey checks of several roles
    ansible.builtin.debug:
      msg: "{{ [chassis_checks] | overlay.ovn._staged_checks(['chassis']) }}"

RETURN:
  _value:
    description:
      - The option C(checks) of M(overlay.ovn.survey).
    type: list
