# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An uplink that cannot be configured is a difference too.
- name: Compare the uplinks of the gateway with the inventory  # noqa: args[module]
  overlay.ovn.uplink:
  module_defaults:
    overlay.ovn.uplink: "{{ item | default({}) }}"
  loop: "{{ query('overlay.ovn._settings', 'settings.uplinks:Uplinks.arguments')[0] }}"
  loop_control:
    label: "{{ item.name }}"
  register: __uplink_wired
  check_mode: true
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  any_errors_fatal: false
