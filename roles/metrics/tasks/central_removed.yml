# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Stop collecting database metrics on a host that remains a chassis
  ansible.builtin.include_tasks: chassis_only.yml
  when: __metrics_settings.chassis

- name: Remove the metrics timer from a host that is not a chassis
  ansible.builtin.include_tasks: absent.yml
  when: not __metrics_settings.chassis

- name: Record that the host has no metrics timer
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: forget_feature
  vars:
    common_feature: metrics
  when: not __metrics_settings.chassis
