# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Require that the LXD or Incus hosts form one complete cluster
  ansible.builtin.fail:
    msg: "{{ ovn_lxd_group }}: {{ __lxd_error }} The daemon's configuration was not changed."
  when: __lxd_error | length > 0
  vars:
    __lxd_error: >-
      {{ hostvars | overlay.ovn._lxd_cluster_error(
           inventory_hostname, ansible_play_hosts, ovn_lxd_force | overlay.ovn._bool('ovn_lxd_force')) }}
