# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the settings of the backup timer and read its state
  overlay.ovn.backup_timer:
    schedule: "{{ __common_backup_schedule | default(omit, true) }}"
    folder: "{{ __common_run.backup_dir }}"
    keep: "{{ ovn_central_backup_keep | default(omit) }}"
  check_mode: true
  diff: false
  changed_when: false
  register: __backup_schedule_status
