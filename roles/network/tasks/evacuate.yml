# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The host itself is not needed for this.
- name: Remove the chassis from all HA chassis groups and wait for gateway failover
  overlay.ovn.chassis_membership:
    name: "{{ lookup('overlay.ovn._settings', 'host.system_id') }}"
    state: evacuated
    ha_chassis_groups: "{{ ovn_evacuate_ha_chassis_groups | default(omit) }}"
    router_ports: "{{ ovn_evacuate_router_ports | default(omit) }}"
    force: "{{ __network_maintenance.force }}"
    wait: true
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __network_result
  throttle: 1
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Show the active gateway chassis
  ansible.builtin.debug:
    msg: "{{ __network_result.gateways }}"
  when: __network_result.gateways | default([]) | length > 0
