# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Nothing is ever written here. What would be refused is a difference, too.
- name: Compare the uplinks of the gateway with the inventory
  ansible.builtin.include_tasks:
    file: wire.yml
    apply:
      check_mode: true
      ignore_unreachable: true
  when: __uplink_is_gateway
  vars:
    __uplink_may_stay: true
    __uplink_comparing: true
