# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The hosts are not needed, and need not be in the inventory.
- name: Verify that each host in ovn_hosts is a known chassis
  overlay.ovn._plan:
    step: plan.maintenance.start_decommissioning
  register: __network_verified
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Check the uplinks of the gateways that take over
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: check_carrier
  vars:
    common_change: leave
    common_chassis: "{{ lookup('overlay.ovn._settings', 'plan.maintenance:Maintenance.chassis') }}"

- name: Copy the NAT state to the gateways that take over
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: begin_handover
  vars:
    common_handover: "{{ __common_moves.handover }}"
  when:
    - not __network_maintenance.dry_run
    - __common_moves.handover | default({}) | length > 0

# Whoever stays in groups of others cannot be removed, and is told so before anything else of it is taken away.
- name: Permanently remove the chassis from all HA chassis groups and wait for gateway failover
  overlay.ovn.chassis_membership:
    name: "{{ item }}"
    state: absent
    witnesses: "{{ __network_verified.witnesses }}"
    ha_chassis_groups: "{{ ovn_evacuate_ha_chassis_groups | default(omit) }}"
    router_ports: "{{ ovn_evacuate_router_ports | default(omit) }}"
    force: "{{ __network_maintenance.force }}"
    wait: true
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  loop: >-
    {{ [] if __network_verified | default({}) is skipped
       else (__common_carrier.first | default([])
             + lookup('overlay.ovn._settings', 'plan.maintenance:Maintenance.chassis')) | unique(true) }}
  check_mode: "{{ __network_maintenance.dry_run }}"
  diff: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Complete the copy of the NAT state
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: finish_handover
  vars:
    common_handover: "{{ __common_moves.handover }}"
  when:
    - not __network_maintenance.dry_run
    - __common_moves.handover | default({}) | length > 0

- name: Fail if the chassis is still a gateway for externally managed routers
  overlay.ovn._plan:
    step: plan.maintenance.require_no_memberships
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
