# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  when: __common_play is not defined

- name: Configure the backup timer
  overlay.ovn.backup_timer:
    schedule: "{{ __backup_schedule_settings.schedule or omit }}"
    folder: "{{ __backup_schedule_settings.folder or omit }}"
    keep: "{{ ovn_central_backup_keep | default(omit) }}"
    state: "{{ ovn_state | default('present') }}"
  # The task may create a backup, which keeps the database servers of the host busy.
  throttle: 1
