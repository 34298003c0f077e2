#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _builtin
short_description: (internal) Run a built-in module and record its outcome for the summary
version_added: 0.2.0
description:
  - This action is internal to the collection and may change without notice. Do not use it in a task.
  - It returns the result of the module, and does not connect to a host that was unreachable earlier in the playbook.
options:
  module:
    description: The short name of a module in C(ansible.builtin).
    type: str
    required: true
  args:
    description: The arguments of the module.
    type: dict
  change:
    description: The text for the summary if the module reports a change. The default is the name of the task.
    type: str
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Install FRR
  overlay.ovn._builtin:
    module: package
    args:
      name: frr
    change: install frr
"""

RETURN = r"""#"""
