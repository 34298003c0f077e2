#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _copy_history
short_description: (internal) Merge the undo histories of the hosts of a delegated loop
version_added: 0.2.0
description:
  - This action is internal to the collection and may change without notice.
  - Each host receives the records of the hosts before it in the loop. A host that is listed again is contacted only if it lacks a record.
  - A host that fails causes a warning, because the network change is already applied. The host catches up with the next change.
options:
  path:
    description: The directory of the undo history.
    type: path
    required: true
  keep:
    description: The maximum number of records on each host.
    type: int
    required: true
author:
  - overlay.ovn contributors (@overlay-ovn)
"""

EXAMPLES = r"""
- name: Merge the undo histories of two hosts
  overlay.ovn._copy_history:
    path: /var/lib/overlay-ovn/backups
    keep: 50
  loop: [host1, host2, host1]
  delegate_to: "{{ item }}"
"""

RETURN = r"""#"""
