# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Delete the remaining rules that were added to ufw and firewalld
  overlay.ovn._host_firewall:

- name: Record that the feature is off
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: forget_feature
  vars:
    common_feature: host_firewall
