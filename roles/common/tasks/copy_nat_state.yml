# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The other gateways need not be in the play.
- name: Copy the NAT state of established connections to the next gateways
  overlay.ovn._copy_nat_state:
    operation: "{{ item.operation }}"
    chassis: "{{ item.chassis }}"
    routers: "{{ item.routers }}"
    replace: "{{ common_phase == 'before' }}"
    ovs_connection: "{{ hostvars[common_handover.hosts[item.chassis]].ovn_ovs_connection | default(omit, true) }}"
  loop: "{{ __common_ports.copies | default([]) | selectattr('phase', 'eq', common_phase) }}"
  delegate_to: "{{ common_handover.hosts[item.chassis] | default(inventory_hostname) }}"
  register: __common_copied
  timeout: 150
  run_once: true
  no_log: true
  ignore_errors: true  # noqa: ignore-errors

- name: Warn that the NAT state was not copied
  overlay.ovn._plan:
    step: plan.handover.give_up
  when: __common_copied is failed
  run_once: true
