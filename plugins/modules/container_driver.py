#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: container_driver
short_description: (internal) Make OVN networks available to Docker and Podman
version_added: 0.2.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - Installs the network driver C(ovn) for Docker and Podman, and creates networks that use it. When a container starts, the driver gives it
    the NIC that O(overlay.ovn.nic#module:container) reserved. The driver does not access any database.
  - A network of this driver is deleted if it is not listed and has no NIC on the host. Its containers are disconnected, but keep running.
    The driver is deleted with its last network.
  - The units C(overlay-ovn-docker-networks.service) and C(overlay-ovn-podman-networks.service) create the networks again after a prune.
requirements:
  - Docker 20.10 or later, or Podman 4.5 or later with netavark 1.6 or later
extends_documentation_fragment:
  - overlay.ovn.attributes
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set O(timeout) once.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  docker_networks:
    description:
      - The names of the networks to create in Docker.
    type: list
    elements: str
    default: []
  podman_networks:
    description:
      - The names of the networks to create in Podman.
    type: list
    elements: str
    default: []
  pools:
    description:
      - The networks in which containers get the NICs of a pool. See O(overlay.ovn.nic#module:container.pool).
    type: list
    elements: dict
    default: []
    version_added: 0.3.0
    suboptions:
      name:
        description:
          - The name of the pool.
        type: str
        required: true
      runtime:
        description:
          - The container runtime.
        type: str
        choices: [docker, podman]
        required: true
      network:
        description:
          - The name of the network in the runtime.
        type: str
        required: true
      subnet:
        description:
          - The IPv4 subnet of the OVN network.
        type: str
        required: true
      ip_range:
        description:
          - The CIDR block from which Docker assigns addresses. It cannot change while the network has containers.
        type: str
        required: true
      gateway:
        description:
          - An unused address that Docker reserves as the gateway. Containers use the OVN router instead.
        type: str
        required: true
      addresses:
        description:
          - The IPv4 address of each NIC, by its container name. The task fails if a container uses any other NIC of the pool.
        type: dict
        required: true
  detached_nics:
    description:
      - The logical ports of NICs that do not keep a network. In check mode, list the NICs that an earlier task would have detached.
    type: list
    elements: str
    default: []
  state:
    description:
      - V(absent) deletes both drivers and all their networks, even those that still have NICs.
    type: str
    choices: [present, absent]
    default: present
  timeout:
    description:
      - The maximum time to wait for each command, in seconds.
    type: int
    default: 120
seealso:
  - module: overlay.ovn.container_info
"""

EXAMPLES = r"""
- name: Enable docker run --network net1
  overlay.ovn.container_driver:
    docker_networks: [net1]
"""

RETURN = r"""
installed:
  description: Whether the host still has a driver after the task.
  returned: success
  type: bool
update_only:
  description: Whether the only change replaces the program of a working driver, as after an update of the collection.
  returned: success
  type: bool
  version_added: 0.6.0
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.task import ARGUMENTS, run_container_driver
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_container_driver)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
