# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: instance_addresses
  short_description: Get the IP addresses of an instance
  version_added: 0.1.0
  description:
    - Returns the static and automatically allocated IP addresses of an instance. The filter fails if the instance has no NIC.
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
        - Name of the NIC whose addresses are returned. By default, all NICs of the instance are included.
      type: str

EXAMPLES: |
  - name: Get the IP addresses of an instance
    ansible.builtin.debug:
      msg: "{{ info | overlay.ovn.instance_addresses('www') | first }}"

RETURN:
  _value:
    description:
      - The IP addresses of the instance, IPv4 first.
    type: list
    elements: str
