# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A role that is skipped does not overwrite what it registered earlier, which the summary and later tasks would then read.
- name: Clear the variables registered by an earlier run of the OVN roles  # noqa: var-naming[no-role-prefix]
  ansible.builtin.set_fact:
    __central_options: {}
    __central_joined: {}
    __central_rules: {}
    __bgp_applied: {}
    __external_ports_applied: {}
    __ipsec_host: {}
    __ipsec_database: {}
    __central_exempted: {}
    __chassis_exempted: {}
    __chassis_ssl: {}
    __chassis_bridges: {}
    __chassis_bonds: {}
    __chassis_patches: {}
    __chassis_managers: {}
    __interconnect_servers: {}
    __interconnect_daemon: {}
    __interconnect_applied: {}
    __lxd_prepared: {}
    __lxd_connected: {}
    __lxd_disconnected: {}
    __metrics_applied: {}
    __metrics_removed: {}
    __backup_schedule_applied: {}
    __backup_schedule_removed: {}
    __uplink_left: {}
    __instance_nic_made: {}
    __instance_nic_rebound: {}
    __instance_nic_forgotten: {}
    __instance_nic_gone: {}
    __instance_nic_let_go: {}
    __common_ports_checked: {}
    __network_gateways_removed: {}
    __network_tunnel_test: {}
    __network_pruned_nics: []
  run_once: true
