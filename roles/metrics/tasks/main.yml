# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the metrics timer
  overlay.ovn.metrics_timer:
    folder: "{{ ovn_metrics_dir }}"
    interval: "{{ ovn_metrics_interval }}"
    central: "{{ inventory_hostname in __common_hosts.central }}"
    chassis: "{{ inventory_hostname in __common_hosts.chassis }}"
    backup_folder: "{{ __common_run.backup_dir }}"
    backup_schedule: "{{ __common_backup_schedule | default(omit, true) }}"
    state: "{{ ovn_state | default('present') }}"
  register: __metrics_applied
