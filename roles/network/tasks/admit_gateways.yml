# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Runs after the uplink role, and before hosts are added to HA chassis groups.
- name: Find the hosts that become gateways of working networks
  ansible.builtin.set_fact:
    __network_tunnel_test: >-
      {{ hostvars | overlay.ovn._tunnel_test_plan({
           'networks': __common_input_networks | overlay.ovn.network_entries(__network_wired, {}),
           'membership': __network_gateways if network_returning is defined else __common_membership,
           'system_ids': __common_system_ids, 'hosts': ansible_play_batch,
           'check_mode': ansible_check_mode, 'returning': network_returning is defined,
         }) if ovn_gateway_tunnel_test | overlay.ovn._bool('ovn_gateway_tunnel_test') else {} }}
  run_once: true

- name: Test the tunnels of new gateways
  ansible.builtin.include_tasks: test_tunnels.yml
  when: __network_tunnel_test | length > 0
