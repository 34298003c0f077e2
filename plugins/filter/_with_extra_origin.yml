# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: _with_extra_origin
  short_description: Protect resources defined by ovn_extra from pruning (internal)
  version_added: 0.1.0
  description:
    - This filter is internal to the roles of this collection and may change without notice.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: kind, extra
  options:
    _input:
      description:
        - Resources of one type, in the format of M(overlay.ovn.networks).
      type: list
      elements: dict
      required: true
    kind:
      description:
        - The resource type, such as V(network_acls).
      type: str
      required: true
    extra:
      description:
        - The value of C(ovn_extra), as a dictionary or a YAML string.
      type: raw
      required: true

EXAMPLES: |
  - name: Protect resources defined by ovn_extra from pruning
    ansible.builtin.debug:
      msg: "{{ ovn_networks | overlay.ovn._with_extra_origin('networks', ovn_extra) }}"

RETURN:
  _value:
    description:
      - The resources, with the key C(origin) added to those that C(ovn_extra) defines.
    type: list
    elements: dict
