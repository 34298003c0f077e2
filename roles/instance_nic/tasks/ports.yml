# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Create, update or delete the logical switch ports of the NICs
  overlay.ovn.networks:
    drop_backends: false  # the NICs are attached next
  module_defaults:
    overlay.ovn.networks: "{{ __instance_nic_planned.arguments }}"
  register: __instance_nic_made
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Determine which instance interfaces each host must have
  overlay.ovn._plan:
    step: plan.nics.assign_ports
  run_once: true
