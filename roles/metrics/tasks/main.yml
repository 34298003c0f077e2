# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the metrics timer
  overlay.ovn.metrics_timer:
    folder: "{{ ovn_metrics_dir }}"
    interval: "{{ ovn_metrics_interval }}"
    central: "{{ inventory_hostname in __common_central_hosts }}"
    chassis: "{{ inventory_hostname in __common_chassis_hosts }}"
    backup_folder: "{{ __common_backup_dir }}"
    backup_schedule: "{{ __common_backup_schedule | default(omit, true) }}"
    state: "{{ ovn_state | default('present') }}"
  register: __metrics_applied
