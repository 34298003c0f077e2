#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: topology_graph
short_description: Generate a diagram of OVN networks and hosts
version_added: 0.1.0
description:
  - Generates a diagram of the uplinks, routers, networks and NICs in any northbound database, including one that other tools manage.
  - The HTML format is a self-contained page that supports search, zoom and printing. It also shows each host with its NICs and gateways.
  - The HTML page shows the packet path for each item of O(expectations) and where the path ends. Sources and destinations that do not exist
    are skipped.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.expectations
  - overlay.ovn.northbound
options:
  format:
    description:
      - The output format of the diagram. V(html) is an interactive page, V(svg) is an image, and V(mermaid) is a flowchart for Markdown
        documents.
    type: str
    choices:
      - html
      - svg
      - mermaid
    default: html
  view:
    description:
      - What the diagram shows. V(logical) shows the networks. In the HTML format, V(logical) also shows the hosts. V(physical) shows only
        the hosts with their NICs and gateways, and requires O(sb_connection).
    type: str
    choices:
      - logical
      - physical
    default: logical
  title:
    description:
      - The title of the HTML page.
    type: str
    default: OVN
  sb_connection:
    description:
      - The endpoints of the southbound database. Without an endpoint, the diagram does not show hosts.
      - If this option is not set, the comma-separated endpoints in the environment variable E(OVN_SB_DB) are used.
    type: list
    elements: str
seealso:
  - module: overlay.ovn.networks_info
  - module: overlay.ovn.networks
    description: Use O(overlay.ovn.networks#module:graph) to preview a change as a diagram.
"""

EXAMPLES = r"""
- name: Generate an HTML diagram of the networks
  overlay.ovn.topology_graph:
    sb_connection: [unix:/var/run/ovn/ovnsb_db.sock]
  register: drawn

- name: Save the diagram to a file
  ansible.builtin.copy:
    content: "{{ drawn.graph }}"
    dest: /var/www/html/networks.html
    mode: "0644"
"""

RETURN = r"""
graph:
  description: The diagram, as HTML, SVG or Mermaid text.
  returned: success
  type: str
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.topology_graph import ARGUMENTS, run_topology_graph

TASK = Task(ARGUMENTS, run_topology_graph)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
