# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - nic, nics - an interrupted task no longer leaves behind an interface named ``old...`` that later tasks cannot delete.
