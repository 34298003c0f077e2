# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs after the uplink role, and before hosts are added to HA chassis groups.
- name: Find the hosts that become gateways of working networks
  overlay.ovn._plan:
    step: plan.gateways.plan_tunnel_test
  register: __network_planned
  run_once: true

- name: Test the tunnels of new gateways
  ansible.builtin.include_tasks: test_tunnels.yml
  when: __network_planned.test | length > 0

# return_to_service.yml checks the carrier itself.
- name: Find the gateways that need a carrier
  overlay.ovn._plan:
    step: plan.gateways.plan_carrier_check
  register: __network_admitted
  run_once: true
  when: network_returning is not defined

- name: Check the new uplinks of moved networks
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: check_carrier
  vars:
    common_change: switch
    common_chassis: "{{ __network_admitted.switching }}"
    common_timeout: "{{ ovn_wait_timeout | default(60) }}"
  when: __network_admitted.switching | default([]) | length > 0

- name: Check the uplinks of new gateways
  ansible.builtin.include_tasks: test_carrier.yml
  when: __network_admitted.joining | default([]) | length > 0
