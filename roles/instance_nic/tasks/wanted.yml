# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# instance_nic_made: the ports of the NICs, as the module networks returns them.
- name: Determine which instance interfaces each host must have
  ansible.builtin.set_fact:
    __instance_nic_wanted: "{{ __common_assigned.nics | overlay.ovn.nics_to_attach(instance_nic_made, ansible_check_mode) }}"
  run_once: true
