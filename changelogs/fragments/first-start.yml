# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    central role, database modules - a first deployment no longer fails with ``"NB_Global" table to contain 2 rows`` if ovn-northd
    initializes the database during a task.
