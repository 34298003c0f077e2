# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Documentation for the ID argument spec in module_utils/arguments.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  id:
    description:
      - A stable identifier that you choose for the rule, route or policy. OVN does not identify these rows by name, so the ID is stored in
        C(external_ids).
      - If O(id) is set, the module looks up the row by its ID, so you can edit any other option and the row is updated in place. If the
        task matches an existing row that has no ID yet, the module adds the ID to that row.
      - Without O(id), editing an identifying option, such as a match or a next hop, creates a second row and leaves the old row active. The
        module warns if a new row looks like an edited copy of an existing row.
      - The ID must be unique within the logical switch, logical router or port group.
    type: str
"""
