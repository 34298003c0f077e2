# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
DOCUMENTATION:
  name: inventory_graph
  short_description: (internal) Draw the networks and hosts of an inventory
  version_added: 0.1.0
  description:
    - Draws the same diagram as M(overlay.ovn.topology_graph), but from inventory variables instead of a database. Automatically allocated
      addresses are omitted.
    - This filter is internal to the roles and playbooks of this collection. Existing playbooks that use it keep working.
  author:
    - overlay.ovn contributors (@overlay-ovn)
  positional: chassis, gateways
  options:
    _input:
      description:
        - A dictionary with any of the variables C(ovn_uplinks), C(ovn_networks), C(ovn_network_peers), C(ovn_network_forwards),
          C(ovn_network_load_balancers) and C(ovn_instances).
      type: dict
      required: true
    chassis:
      description:
        - Chassis hosts to draw in addition to the hosts that have instances.
      type: list
      elements: str
      default: []
    gateways:
      description:
        - Inventory names of the gateway hosts.
      type: list
      elements: str
      default: []
    form:
      description:
        - Output format of the diagram. See O(overlay.ovn.topology_graph#module:format).
      type: str
      choices: [html, svg, mermaid]
      default: html
    view:
      description:
        - Whether the diagram shows networks (V(logical)) or hosts (V(physical)). See O(overlay.ovn.topology_graph#module:view).
      type: str
      choices: [logical, physical]
      default: logical

EXAMPLES: |
  - name: Save the networks as a Mermaid flowchart
    ansible.builtin.copy:
      content: "{{ hostvars[inventory_hostname] | overlay.ovn.inventory_graph(form='mermaid') }}"
      dest: networks.mmd
      mode: "0644"

RETURN:
  _value:
    description:
      - The HTML, SVG or Mermaid source of the diagram.
    type: str
