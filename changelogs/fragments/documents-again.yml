# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - networks - rows of a large document that are as they are wanted are passed by before anything is planned.
  - networks - while a change is rehearsed, the lines that say how far the task is say that this is on copies of the databases.
bugfixes:
  - networks - thousands of NICs with external routes in one network no longer take a time that grows with their square.
