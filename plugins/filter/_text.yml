# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _text
  short_description: Keep a value from being evaluated as a template (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  options:
    _input:
      description:
        - A result of another host. Before ansible-core 2.19, a value read through C(hostvars) can lose its unsafe mark.
      type: raw
      required: true

EXAMPLES: |
  - name: Keep a value from being evaluated as a template
    ansible.builtin.debug:
      msg: "{{ hostvars.host1.result.msg | overlay.ovn._text }}"

RETURN:
  _value:
    description:
      - The same value.
    type: raw
