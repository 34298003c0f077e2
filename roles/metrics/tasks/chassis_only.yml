# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For a chassis whose databases were removed, but which the inventory still lists as a central host.
- name: Read which optional features are configured on the host
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: read_features

- name: Configure the metrics timer to collect only the metrics of the chassis
  overlay.ovn.metrics_timer:
    folder: "{{ ovn_metrics_dir }}"
    interval: "{{ ovn_metrics_interval }}"
    chassis: true
    backup_folder: "{{ __common_run.backup_dir }}"
  when: __common_recorded.optional_roles | select('match', 'metrics(@|$)') | length > 0
