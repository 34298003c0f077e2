# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the backup timer
  overlay.ovn.backup_timer:
    schedule: "{{ __common_backup_schedule | default(omit, true) }}"
    folder: "{{ __common_run.backup_dir }}"
    keep: "{{ ovn_central_backup_keep | default(omit) }}"
    state: "{{ ovn_state | default('present') }}"
  # The task may create a backup, which keeps the database servers of the host busy.
  throttle: 1
  register: __backup_schedule_applied
