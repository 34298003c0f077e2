# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  when: __common_play is not defined

- name: Configure the metrics timer
  overlay.ovn.metrics_timer:
    folder: "{{ __metrics_settings.folder }}"
    interval: "{{ __metrics_settings.interval }}"
    central: "{{ __metrics_settings.central }}"
    chassis: "{{ __metrics_settings.chassis }}"
    backup_folder: "{{ __metrics_settings.backup_folder }}"
    backup_schedule: "{{ __metrics_settings.backup_schedule or omit }}"
    state: "{{ ovn_state | default('present') }}"
