# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _invocation_error
  short_description: Validate the tags, host limit and groups of a playbook run (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - The command line and inventory of the run, and the tags that the playbook supports.
      type: dict
      required: true
    hostvars:
      description:
        - The variables of all hosts.
      type: dict
      required: true
  positional: hostvars

EXAMPLES: |
  - name: Validate the tags, host limit and groups of a playbook run
    ansible.builtin.debug:
      msg: "{{ invocation | overlay.ovn._invocation_error(hostvars) }}"

RETURN:
  _value:
    description:
      - The message for the first error, or an empty string.
    type: str
