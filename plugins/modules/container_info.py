#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: container_info
short_description: (internal) Report the state of the Docker and Podman NICs of a host
version_added: 0.2.0
notes:
  - Restart a container whose NIC is V(outdated), V(overriding), V(misrouted) or V(disconnected). In the last case, it may need to be
    recreated with C(--network). The first two states cause warnings, and the other two errors.
  - The check for V(misrouted) skips privileged containers and those with C(NET_ADMIN).
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - Compares the NICs that O(overlay.ovn.nic#module:container) reserved with the containers of the host, and checks the network drivers.
extends_documentation_fragment:
  - overlay.ovn.attributes.info
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set O(timeout) once.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  timeout:
    description:
      - The maximum time to wait for each command, in seconds.
    type: int
    default: 120
seealso:
  - module: overlay.ovn.container_driver
"""

EXAMPLES = r"""
- name: Read the state of the container NICs
  overlay.ovn.container_info:
  register: containers
"""

RETURN = r"""
nics:
  description:
    - The NICs. The states V(running), V(stopped) and V(not created) describe the container of a working NIC.
    - A NIC is V(broken) if it is missing on the host, V(disconnected) if the running container lacks it, V(outdated) if the container lacks
      its addresses, V(misrouted) if it lacks its routes, V(overriding) if it overrides the default route of its container, and
      V(unknown) if the runtime does not answer.
    - C(private_names) are the names of other containers in the container's networks outside OVN.
    - The NICs of a pool also have the keys C(pool) and C(dynamic).
  returned: success
  type: list
  elements: dict
  sample: [{runtime: docker, instance: web, network: net1, state: running, private_names: [db]}]
findings:
  description:
    - The problems, each with an C(id), C(severity), C(message) and C(remedy).
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.task import INFO_ARGUMENTS, run_container_info
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(INFO_ARGUMENTS, run_container_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
