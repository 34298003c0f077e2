# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _acl_log_report
  short_description: Merge the ACL logs of all chassis (internal)
  version_added: 0.1.0
  description:
    - This filter is internal. The C(acl_log) playbook uses it to sort log entries and add ACL and instance names.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: results, limit
  options:
    _input:
      description:
        - A result of M(overlay.ovn.networks_info).
      type: dict
      required: true
    results:
      description:
        - The result of M(overlay.ovn.acl_log_info) for each host.
      type: dict
      required: true
    limit:
      description:
        - The maximum number of log entries.
      type: int
      required: true

EXAMPLES: |
  - name: Merge the ACL logs of all chassis
    ansible.builtin.debug:
      msg: "{{ info | overlay.ovn._acl_log_report(results, 100) }}"

RETURN:
  _value:
    description:
      - The report as a dictionary (C(json)) and as a list of lines (C(table)).
    type: dict
