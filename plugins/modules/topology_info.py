#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: topology_info
short_description: Export the OVN northbound database as a topology
version_added: 0.1.0
description:
  - Reads the OVN northbound database and returns its contents in the input format of M(overlay.ovn.topology).
  - Applying the exported topology to the same database changes nothing, even if other tools created the rows. Applying it to an empty
    database recreates the rows.
  - The export omits columns that OVN maintains, such as the up or down state of a port.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
options:
  owner:
    description:
      - Export only the objects that were created with this C(owner) label (C(external_ids:overlay_owner)). Their parents, such as the
        switch of a port, are included. By default, all objects are exported.
      - Do not apply such a partial export with C(state=replaced) in M(overlay.ovn.topology). That would delete the ports and other child
        objects that the export omits.
    type: str
  objects:
    description:
      - Export only the listed objects and their children. Each key is an object type of M(overlay.ovn.topology), such as C(switches), and
        each value is a list of names or UUIDs.
      - Names that do not exist in the database are ignored.
    type: dict
seealso:
  - module: overlay.ovn.topology
"""

EXAMPLES = r"""
- name: Export the whole northbound database
  overlay.ovn.topology_info:
  register: everything

- name: Export the objects that belong to the owner ansible
  overlay.ovn.topology_info:
    owner: ansible

- name: Export one switch and one router
  overlay.ovn.topology_info:
    objects:
      switches: [web]
      routers: [r1]

- name: Adopt manually created objects without changing their configuration
  overlay.ovn.topology:
    topology: "{{ everything.topology }}"
    adopt: true
"""

RETURN = r"""
topology:
  description:
    - The exported objects, in the format of the O(overlay.ovn.topology#module:topology) option of M(overlay.ovn.topology). The dictionary
      has one list, possibly empty, for each requested object type that the database server supports.
  returned: success
  type: dict
  sample:
    switches:
      - name: web
        ports:
          - {name: web1, addresses: ["00:16:3e:00:01:11 10.0.1.11"]}
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.topology import INFO_ARGUMENTS, run_topology_info

TASK = Task(INFO_ARGUMENTS, run_topology_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
