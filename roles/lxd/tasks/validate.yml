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

- name: Require that the LXD or Incus hosts are chassis and form one complete cluster
  overlay.ovn._plan:
    step: features.lxd.feature.require_cluster
