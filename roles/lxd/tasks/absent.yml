# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# main.yml explains the loop.
- name: Disconnect one LXD or Incus host at a time
  ansible.builtin.include_tasks: disconnect.yml
  loop: ["{{ inventory_hostname }}"]
  loop_control:
    loop_var: __lxd_host
