# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: free_uplinks
  short_description: see which uplinks can go with some networks
  version_added: 0.1.0
  description:
    - The uplinks on which the database has no other networks than these.
    - The roles of this collection use it.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: document, networks
  options:
    _input:
      description:
        - The uplinks.
      type: list
      elements: dict
      required: true
    document:
      description:
        - The RV(overlay.ovn.networks_info#module:document) that the database remembers.
      type: dict
      required: true
    networks:
      description:
        - The networks that go.
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: Show it
    ansible.builtin.debug:
      msg: "{{ ovn_uplinks | overlay.ovn.free_uplinks(info.document, ovn_networks) }}"

RETURN:
  _value:
    description:
      - The uplinks.
    type: list
    elements: dict
