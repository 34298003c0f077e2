#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: package_facts
short_description: (internal) Check whether specific packages are installed
version_added: 0.1.0
description:
  - Queries installed packages with C(dpkg-query), or with C(rpm) if C(dpkg-query) is missing or lists no packages. If neither program
    exists, no packages are reported.
  - Unlike C(ansible.builtin.package_facts), the module needs no additional Python library, so it works on a new host in check mode.
  - Only the requested packages are returned, because Ansible copies a host's facts for every task.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
attributes:
  facts:
    description: Returns an C(ansible_facts) dictionary that updates the host's facts.
    support: full
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set O(timeout) once.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  names:
    description:
      - The package names or shell-style wildcard patterns to look for.
      - On RPM systems, a name without wildcards is also looked up in the C(Provides) tags of the installed packages.
      - V(pypi:ovsdbapp) and V(pypi:pyroute2) stand for the libraries that the variable C(ovn_pypi_libraries) installs.
    type: list
    elements: str
    required: true
  timeout:
    description:
      - The maximum time to wait for C(dpkg-query) or C(rpm), in seconds.
    type: int
    default: 60
seealso:
  - module: overlay.ovn.chassis_info
"""

EXAMPLES = r"""
- name: Check which OVN packages are installed
  overlay.ovn.package_facts:
    names: [ovn*, python3-ovsdbapp]
"""

RETURN = r"""
ansible_facts:
  description: The facts to add to the host.
  returned: success
  type: dict
  contains:
    ovn_installed_packages:
      description:
        - The sorted names of the installed packages that match O(names). A package does not count as installed if it is only unpacked, or
          if only its configuration files remain.
      type: list
      elements: str
      sample: [ovn-common, ovn-host]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.packages import ARGUMENTS, run_package_facts

TASK = Task(ARGUMENTS, run_package_facts)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
