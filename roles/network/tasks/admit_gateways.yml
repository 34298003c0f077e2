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
- name: Find the new gateways that need a carrier
  overlay.ovn._plan:
    step: plan.gateways.plan_carrier_check
  register: __network_admitted
  run_once: true
  when: network_returning is not defined

- name: Check the uplinks of new gateways
  ansible.builtin.include_tasks: test_carrier.yml
  when: __network_admitted.joining | default([]) | length > 0
