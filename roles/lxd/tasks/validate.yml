# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Validate the OVN settings of LXD or Incus  # noqa: args[module]
  overlay.ovn.lxd_connection:
    restart: true
  module_defaults:
    overlay.ovn.lxd_connection: "{{ __lxd_arguments }}"
  check_mode: true
  diff: false
  changed_when: false
  register: __lxd_validated

- name: Require that each LXD or Incus host is a chassis and that their OVN object names cannot collide
  ansible.builtin.fail:
    msg: "{{ ovn_lxd_group }}: {{ __lxd_collision if __lxd_others else __lxd_groups }} Nothing was changed."
  when: __lxd_others | length > 0 or inventory_hostname not in __common_chassis_hosts | intersect(groups[ovn_lxd_group] | default([]))
  vars:
    __lxd_others: >-
      {{ hostvars | overlay.ovn.host_values(ansible_play_hosts, '__lxd_validated', 'server') | dict2items
         | selectattr('value.product', 'eq', __lxd_validated.server.product)
         | rejectattr('value.fingerprint', 'eq', __lxd_validated.server.fingerprint) | map(attribute='key') | list
         if __lxd_validated.server is defined else [] }}
    __lxd_collision: >-
      {{ inventory_hostname }} is not in the same {{ __lxd_validated.server.product }} cluster as {{ __lxd_others | join(', ') }}. Separate
      daemons use the same names for OVN objects and would overwrite each other's networks. Form one cluster from these hosts, or keep
      only one of them in the group.
    __lxd_groups: >-
      LXD and Incus need a local ovn-controller and a client certificate. Put {{ inventory_hostname }} in both of the groups
      {{ __common_chassis_group }} and {{ ovn_lxd_group }}.
