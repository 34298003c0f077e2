# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - topology - keeps the way back of a change with O(overlay.ovn.topology#module:backup), and takes it with
    O(overlay.ovn.topology#module:restore).
  - topology - a list that can be added to may be a map of members that are V(present) or V(absent), which leaves the others; and rows that are
    there may stand under the name of their table, wherever they hang.
