#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _plan
short_description: (internal) Run a planning step of the collection's roles
version_added: 0.2.0
description:
  - This action is internal to the collection and may change without notice. Do not use it in a task.
  - It resolves the role variables into typed settings, and calls a function that validates them or plans work. The function may read
    the host or the databases, but changes neither.
options:
  step:
    description: The function, as a dotted path below C(plugins/plugin_utils). All other options are passed to it.
    type: str
    required: true
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Validate the inventory
  overlay.ovn._plan:
    step: plan.validation.inventory
  run_once: true
"""

RETURN = r"""#"""
