# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The host itself is not needed for this.
- name: Record that the host leaves
  overlay.ovn._plan:
    step: plan.carrier.announce
    change: leave

- name: Check the uplinks of the gateways that take over
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: check_carrier
  vars:
    common_change: leave
    common_chassis: []

- name: Copy the NAT state to the gateways that take over
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: begin_handover
  vars:
    common_handover: "{{ __common_moves.handover }}"
  when: __common_moves.handover | default({}) | length > 0

- name: Evacuate the hosts without carrier before the others
  overlay.ovn.chassis_membership: &evacuate
    name: "{{ lookup('overlay.ovn._settings', 'host.system_id') }}"
    state: evacuated
    ha_chassis_groups: "{{ ovn_evacuate_ha_chassis_groups | default(omit) }}"
    router_ports: "{{ ovn_evacuate_router_ports | default(omit) }}"
    force: "{{ __network_maintenance.force }}"
    wait: true
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  when: lookup('overlay.ovn._settings', 'host.system_id') in __common_carrier.first | default([])
  throttle: 1
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Remove the chassis from all HA chassis groups and wait for gateway failover
  overlay.ovn.chassis_membership: *evacuate
  register: __network_result
  throttle: 1
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Complete the copy of the NAT state
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: finish_handover
  vars:
    common_handover: "{{ __common_moves.handover }}"
  when: __common_moves.handover | default({}) | length > 0

- name: Warn about the published ports of the host
  overlay.ovn._plan:
    step: plan.maintenance.warn_about_host_forwards
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Show the active gateway chassis
  ansible.builtin.debug:
    msg: "{{ __network_result.gateways }}"
  when: __network_result.gateways | default([]) | length > 0
