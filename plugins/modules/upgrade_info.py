#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: upgrade_info
short_description: (internal) Inspect a host before an OVN upgrade
version_added: 0.1.0
description:
  - Reports the running, installed and available versions of OVN and Open vSwitch, and the health of the host's daemons.
  - On a RAFT leader or a standalone server, the module converts a temporary copy of the database to the target schema.
  - The module refreshes a temporary copy of the apt package index. The host's own index is not changed.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
  - overlay.ovn.attributes.central_group
  - overlay.ovn.central
  - overlay.ovn.upgrade
options:
  backup_folder:
    description:
      - The directory that holds the database backups. On a central host, the module reports its free space.
    type: path
    default: /var/backups/ovn
  manage_packages:
    description:
      - Whether the target versions come from the apt sources. If V(false), the target is the software that is already installed.
    type: bool
    default: true
  timeout:
    description:
      - The maximum time to wait for a daemon, a schema conversion or a health check, in seconds.
    type: int
    default: 120
seealso:
  - ref: ansible_collections.overlay.ovn.docsite.guide_upgrades
    description: How to upgrade a site with the C(upgrade) playbook.
"""

EXAMPLES = r"""
- name: Find out which OVN version a chassis would be upgraded to
  overlay.ovn.upgrade_info:
    chassis: true
  register: upgrade
"""

RETURN = r"""
state:
  description: The observed state of the host.
  returned: success
  type: dict
  contains:
    installed:
      description: The versions of the installed OVN and Open vSwitch packages, by package name.
      type: dict
    changes:
      description: The target version of each package that would change.
      type: dict
    removals:
      description: The manually installed packages that apt would remove to install the target versions.
      type: list
      elements: str
    held:
      description: The packages that would change and are on hold.
      type: list
      elements: str
      version_added: 0.2.0
    target_ovn:
      description: The OVN version after the upgrade.
      type: str
    target_ovs:
      description: The Open vSwitch version after the upgrade.
      type: str
    running:
      description: The running version of each daemon. The version is empty if the daemon does not respond.
      type: dict
    outdated:
      description: The daemons that are stopped or do not run the installed program and libraries, and outdated IPsec and BGP services.
      type: list
      elements: str
    settings:
      description: The C(external_ids) of the C(Open_vSwitch) table.
      type: dict
    databases:
      description: The current and target schema, the RAFT role and the result of the trial conversion, by database name.
      type: dict
    registered:
      description: The chassis of this site in the southbound database.
      type: list
      elements: str
    problems:
      description: The reasons why the host is unhealthy.
      type: list
      elements: str
    disks:
      description: The C(path), C(size) and C(free) bytes of each file system that the upgrade writes to.
      type: list
      elements: dict
    certificates:
      description: The expiry dates of the host's certificates and CA certificates. The list is empty with O(rollback=true).
      type: list
      elements: dict
    progress:
      description: The content of O(progress_file).
      type: dict
    maintained_by:
      description: The ID of the playbook run that has the host in maintenance, or an empty string.
      type: str
      version_added: 2.0.0
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.info import ARGUMENTS, run_upgrade_info

TASK = Task(ARGUMENTS, run_upgrade_info)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
