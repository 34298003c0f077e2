#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: topology_graph
short_description: Draw OVN's networks, and the hosts they are on
version_added: 0.1.0
description:
  - Draws uplinks, routers, networks and NICs of a northbound database, whoever filled it.
  - As a page it also shows the hosts with what is on each. It can be searched, zoomed and printed, and needs no other file.
  - The page shows the way of each of O(expectations), and where it ends. Who is not there is left out of them.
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
      - What the picture is. V(html) is a page, V(svg) an image, V(mermaid) a flowchart for Markdown.
    type: str
    choices:
      - html
      - svg
      - mermaid
    default: html
  view:
    description:
      - V(logical) shows the networks, and a page has the hosts beside them. V(physical) shows the hosts alone, with what is on each, and
        needs O(sb_connection).
    type: str
    choices:
      - logical
      - physical
    default: logical
  title:
    description:
      - What the page is called.
    type: str
    default: OVN
  sb_connection:
    description:
      - Where the southbound database listens. Without it, the hosts are left out.
      - If not given, the environment variable E(OVN_SB_DB) is used; there, separate endpoints by commas.
    type: list
    elements: str
seealso:
  - module: overlay.ovn.networks_info
  - module: overlay.ovn.networks
    description: With O(overlay.ovn.networks#module:graph) a change is drawn before it is made.
"""

EXAMPLES = r"""
- name: Draw the networks
  overlay.ovn.topology_graph:
    sb_connection: [unix:/var/run/ovn/ovnsb_db.sock]
  register: drawn

- name: Keep the page
  ansible.builtin.copy:
    content: "{{ drawn.graph }}"
    dest: /var/www/html/networks.html
    mode: "0644"
"""

RETURN = r"""
graph:
  description: The picture, as text.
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
