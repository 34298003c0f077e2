# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Record that the host has the underlay firewall
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: record_feature
  vars:
    common_feature: underlay_firewall
  when: __underlay_firewall_wanted

- name: Install or remove the underlay firewall
  ansible.builtin.include_tasks: "{{ 'refresh' if __underlay_firewall_wanted else 'remove' }}.yml"
