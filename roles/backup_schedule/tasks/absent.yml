# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the backup timer
  overlay.ovn.backup_timer:
    state: absent
