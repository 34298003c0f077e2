# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Remove the central uplink failover service
  overlay.ovn._uplink_failover:
    central: false

- name: Record that the host has no uplink failover service
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: forget_feature
  vars:
    common_feature: uplink_failover
  when: not __uplink_failover_options.gateway
