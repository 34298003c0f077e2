# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    site playbook - a run with ``--limit`` names the UDP streams, NICs and optional features that its network change does not cover.
    The manual lists the edits that ``--tags networks --limit HOST`` applies completely.
