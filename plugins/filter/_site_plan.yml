# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _site_plan
  short_description: Decide which plays of the site playbook must run (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: scope, validation
  options:
    _input:
      description:
        - The variables of all hosts, C(hostvars).
      type: dict
      required: true
    scope:
      description:
        - The result of the filter C(_survey_scope).
      type: dict
      required: true
    validation:
      description:
        - What validating the network configuration in check mode found.
      type: dict
      required: true

EXAMPLES: |
  - name: Decide which plays of the site playbook must run
    ansible.builtin.debug:
      msg: "{{ hostvars | overlay.ovn._site_plan(scope, validation) }}"

RETURN:
  _value:
    description:
      - The C(hosts) that need each role, the plays that are C(idle), and C(lines) that explain the plan.
    type: dict
