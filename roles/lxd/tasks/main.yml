# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the LXD or Incus host
  ansible.builtin.include_tasks: validate.yml
  when: __common_optional_role is not defined and ovn_state | default('present') == 'present'

# One host at a time, so that an Incus cluster keeps its quorum while its daemons restart.
- name: Configure the connection from LXD or Incus to OVN  # noqa: args[module]
  overlay.ovn.lxd_connection:
    state: "{{ ovn_state | default('present') }}"
  module_defaults:
    overlay.ovn.lxd_connection: "{{ __lxd_arguments }}"
  throttle: 1
  register: __lxd_connected
