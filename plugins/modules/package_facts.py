#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: package_facts
short_description: Learn which of some packages a host has
version_added: 0.1.0
description:
  - Asks C(dpkg-query), and C(rpm) where that is missing or knows no package. With neither, no package is installed.
  - Unlike C(ansible.builtin.package_facts) it needs no library of Python, which a new host lacks and a check run cannot install. And it
    tells only what was asked, since Ansible copies the facts of a host for each of its tasks.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes.info
attributes:
  facts:
    description: Returns facts, which Ansible keeps for the host.
    support: full
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set O(timeout) once.
    support: full
    membership:
      - overlay.ovn.ovn
options:
  names:
    description:
      - Names of packages, or patterns as a shell has them.
      - On RPM systems, a name without wildcards also counts as installed if an installed package provides it.
    type: list
    elements: str
    required: true
  timeout:
    description:
      - Seconds that C(dpkg-query) or C(rpm) may take.
    type: int
    default: 60
seealso:
  - module: overlay.ovn.chassis_info
"""

EXAMPLES = r"""
- name: Look for OVN
  overlay.ovn.package_facts:
    names: [ovn*, python3-ovsdbapp]
"""

RETURN = r"""
ansible_facts:
  description: What is known of the host from now on.
  returned: success
  type: dict
  contains:
    ovn_installed_packages:
      description: Those of O(names) that are installed, sorted. What is only unpacked, or has only left its configuration, is not.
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
