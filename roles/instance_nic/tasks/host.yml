# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Attach the NICs to their instances
  overlay.ovn.nics:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    nics: "{{ __instance_nic_whole.here + __instance_nic_whole.going + (__instance_nic_pruned if ansible_check_mode else []) }}"
    integration_bridge: "{{ ovn_integration_bridge | default(omit) }}"
    partial: true
  register: __instance_nic_attached
