# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: inventory_graph
  short_description: draw the networks and hosts of an inventory
  version_added: 0.1.0
  description:
    - Draws what M(overlay.ovn.topology_graph) draws of a database, before there is one. Addresses that are yet to be chosen are left out.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: chassis, gateways
  options:
    _input:
      description:
        - Variables with C(ovn_uplinks), C(ovn_networks), C(ovn_network_peers), C(ovn_network_forwards), C(ovn_network_load_balancers) and
          C(ovn_instances), where there are any.
      type: dict
      required: true
    chassis:
      description:
        - The hosts to draw beside those that have instances.
      type: list
      elements: str
      default: []
    gateways:
      description:
        - Those of them that are wired to the uplinks.
      type: list
      elements: str
      default: []
    form:
      description:
        - As O(overlay.ovn.topology_graph#module:format).
      type: str
      choices: [html, svg, mermaid]
      default: html
    view:
      description:
        - As O(overlay.ovn.topology_graph#module:view).
      type: str
      choices: [logical, physical]
      default: logical

EXAMPLES: |
  - name: Keep a flowchart for the README
    ansible.builtin.copy:
      content: "{{ hostvars[inventory_hostname] | overlay.ovn.inventory_graph(form='mermaid') }}"
      dest: networks.mmd
      mode: "0644"

RETURN:
  _value:
    description:
      - The picture, as text.
    type: str
