# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _pypi_libraries
short_description: (internal) Install ovsdbapp and pyroute2 from PyPI into a private directory
version_added: 0.3.0
description:
  - This module is internal to the collection and may change without notice. Do not use it in a task, but set C(ovn_pypi_libraries).
options:
  state:
    description: Whether C(/usr/local/lib/overlay-ovn/python) exists.
    type: str
    choices: [present, absent]
    default: present
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Install the libraries
  overlay.ovn._pypi_libraries:
"""

RETURN = r"""#"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.system.pypi import ARGUMENTS, run_pypi_libraries

TASK = Task(ARGUMENTS, run_pypi_libraries)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
