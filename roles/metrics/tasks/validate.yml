# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the variable ovn_metrics
  ansible.builtin.assert:
    that: ovn_metrics | default(true) | string | trim | lower in __common_true_values
    fail_msg: "ovn_metrics: {{ ovn_metrics | default(true) }} is not a boolean. Use true or false. Nothing was changed."
    quiet: true

- name: Validate the settings of the metrics timer
  ansible.builtin.import_tasks: status.yml
