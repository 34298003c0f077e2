# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the connection from LXD or Incus to OVN  # noqa: args[module]
  overlay.ovn.lxd_connection:
    state: "{{ ovn_state | default('present') }}"
  module_defaults:
    overlay.ovn.lxd_connection: "{{ __lxd_arguments }}"
  any_errors_fatal: true
