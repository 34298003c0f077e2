# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the settings of the backup timer
  overlay.ovn._plan:
    step: features.backup_schedule.validate
