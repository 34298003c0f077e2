# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - chassis role - hosts may have integration bridges of different names, so that one after the other can be led to another bridge while the
    others work.
