# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: instance_addresses
  short_description: the addresses of an instance
  version_added: 0.1.0
  description:
    - Those that it was given, or that OVN has assigned. Fails where the instance has no NIC.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: instance, name
  options:
    _input:
      description:
        - The result of M(overlay.ovn.networks_info).
      type: dict
      required: true
    instance:
      description:
        - The name of the instance.
      type: str
      required: true
    name:
      description:
        - The name of one of its NICs. Default is all of them.
      type: str

EXAMPLES: |
  - name: Say where www is
    ansible.builtin.debug:
      msg: "{{ info | overlay.ovn.instance_addresses('www') | first }}"

RETURN:
  _value:
    description:
      - The addresses, those of IPv4 first.
    type: list
    elements: str
