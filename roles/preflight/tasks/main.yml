# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Run this role once. It validates the whole inventory, regardless of --limit.
- name: Find a working central host among the hosts excluded from this play
  ansible.builtin.include_tasks: central.yml
  loop: "{{ __common_hosts.central | reject('in', ansible_play_hosts_all) }}"
  loop_control:
    loop_var: preflight_central
  when: __common_hosts.central | length > 1

- name: Validate the hosts, uplinks, networks and instances of the inventory
  overlay.ovn._plan:
    step: plan.validation.inventory
