#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _lab
short_description: (internal) Manage the containers of a test lab
version_added: 0.3.0
description:
  - This action is internal to the collection and may change without notice. Do not use it in a task.
  - It runs Podman on the controller, also in check mode.
options:
  step:
    description: A method of the class C(Lab) in C(plugins/plugin_utils/lab/steps.py). All other options are passed to it.
    type: str
    required: true
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Delete the containers
  overlay.ovn._lab:
    step: destroy
"""

RETURN = r"""#"""
