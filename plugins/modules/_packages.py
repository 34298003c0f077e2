# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _packages
short_description: (internal) Install the packages that a role needs
version_added: 0.2.0
description:
  - This module is internal to the collection and may change without notice. Do not use it in a task.
  - It gathers missing distribution facts, runs M(overlay.ovn.package_facts) and installs what is missing, unless C(ovn_manage_packages)
    is false.
  - It waits for up to ten minutes while another process holds a lock of the package manager.
options:
  names:
    description: The packages. The facts also cover the OVN packages.
    type: list
    elements: str
    default: []
  install:
    description: Whether to install missing packages, or only to set the facts.
    type: bool
    default: true
  start:
    description: Whether Debian packages may start their services.
    type: bool
    default: true
  warning:
    description: If this is not empty, a failed installation only causes this warning.
    type: str
  fail_if_busy:
    description: Whether the task fails despite O(warning) if another process keeps the package manager locked.
    type: bool
    default: false
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Install openssl
  overlay.ovn._packages:
    names: [openssl]
"""

RETURN = r"""#"""
