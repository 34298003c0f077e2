# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the rules
  ansible.builtin.import_tasks: absent.yml

- name: Record that the host has no underlay firewall
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: forget_feature
  vars:
    common_feature: underlay_firewall
