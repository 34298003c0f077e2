# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the OVN settings of LXD or Incus  # noqa: args[module]
  overlay.ovn.lxd_connection:
    state: prepared
  module_defaults:
    overlay.ovn.lxd_connection: "{{ __lxd_arguments }}"
  check_mode: true
  diff: false
  changed_when: false
  register: __lxd_prepared

- name: Require that each LXD or Incus host is a chassis
  ansible.builtin.fail:
    msg: >-
      {{ ovn_lxd_group }}: LXD and Incus need a local ovn-controller and a client certificate. Put {{ inventory_hostname }} in both of the
      groups {{ __common_hosts.chassis_group }} and {{ ovn_lxd_group }}. Nothing was changed.
  when: inventory_hostname not in __common_hosts.chassis | intersect(groups[ovn_lxd_group] | default([]))

- name: Validate the cluster membership
  ansible.builtin.import_tasks: require_cluster.yml
