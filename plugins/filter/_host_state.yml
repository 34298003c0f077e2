# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _host_state
  short_description: Summarize the survey of one host (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: stages
  options:
    _input:
      description:
        - A result of M(overlay.ovn.survey).
      type: dict
      required: true
    stages:
      description:
        - The names of the surveyed roles, in order.
      type: list
      required: true

EXAMPLES: |
  - name: Summarize the survey of one host
    ansible.builtin.debug:
      msg: "{{ survey | overlay.ovn._host_state(['chassis']) }}"

RETURN:
  _value:
    description:
      - The roles that are C(converged), their C(results), and the C(reason) why the next role must run.
    type: dict
