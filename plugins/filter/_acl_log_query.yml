# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _acl_log_query
  short_description: Translate the filters of the ACL log (internal)
  version_added: 0.1.0
  description:
    - This filter is internal. The C(acl_log) playbook uses it to find the log names of ACLs and the addresses of instances.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: filters
  options:
    _input:
      description:
        - A result of M(overlay.ovn.networks_info).
      type: dict
      required: true
    filters:
      description:
        - The values C(acls), C(instances), C(since), C(until) and C(limit).
      type: dict
      required: true

EXAMPLES: |
  - name: Translate the filters of the ACL log
    ansible.builtin.debug:
      msg: "{{ info | overlay.ovn._acl_log_query(filters) }}"

RETURN:
  _value:
    description:
      - The C(options) for M(overlay.ovn.acl_log_info), or an C(error) message.
    type: dict
