# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - Add JSON Schemas in ``docs/schemas``, with which editors complete, describe and check inventories, ``group_vars`` and ``host_vars``.
