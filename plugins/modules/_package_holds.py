# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _package_holds
short_description: (internal) Hold the OVN and Open vSwitch packages
version_added: 0.4.0
description:
  - This module is internal to the collection and may change without notice. Use the P(overlay.ovn.package_holds#role) role instead.
options:
  state:
    description: V(absent) releases the holds that this module set.
    type: str
    choices: [present, absent]
    default: present
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Hold the OVN and Open vSwitch packages
  overlay.ovn._package_holds:
"""

RETURN = r"""#"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.holds import ARGUMENTS, run_package_holds

TASK = Task(ARGUMENTS, run_package_holds)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
