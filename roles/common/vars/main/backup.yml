# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The calendar expression of the scheduled backups, or an empty string if there are none.
__common_backup_schedule: >-
  {%- set given = ovn_central_backup_schedule | default('', true) | string | trim -%}
  {{ 'daily' if given | lower in __common_true_values else given if given | overlay.ovn._is_enabled else '' }}
