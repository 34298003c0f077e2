# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: free_uplinks
  short_description: (internal) List the uplinks that become unused when networks are deleted
  version_added: 0.1.0
  description:
    - Selects the uplinks that no network uses, apart from the networks being deleted.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: document, networks
  options:
    _input:
      description:
        - Uplinks, in the format of C(ovn_uplinks).
      type: list
      elements: dict
      required: true
    document:
      description:
        - The stored network configuration, from RV(overlay.ovn.networks_info#module:document).
      type: dict
      required: true
    networks:
      description:
        - The networks that are being deleted.
      type: list
      elements: dict
      required: true

EXAMPLES: |
  - name: List the uplinks that become unused when networks are deleted
    ansible.builtin.debug:
      msg: "{{ ovn_uplinks | overlay.ovn.free_uplinks(info.document, ovn_networks) }}"

RETURN:
  _value:
    description:
      - The uplinks that can be deleted together with the networks.
    type: list
    elements: dict
