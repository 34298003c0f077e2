# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run after drift.yml of the role network. Nothing is ever written here.
- name: Determine which instance interfaces each host must have
  ansible.builtin.import_tasks: wanted.yml
  vars:
    instance_nic_made: "{{ __network_compared.network_nics }}"

# A host that cannot say what it has is named with the differences.
- name: Compare the instance interfaces on the host with the inventory
  overlay.ovn.nics:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    nics: "{{ __instance_nic_here }}"
    integration_bridge: "{{ ovn_integration_bridge | default(omit) }}"
    partial: true
  check_mode: true
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  register: __instance_nic_compared
