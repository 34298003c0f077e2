# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run after the role "uplink": a host whose uplinks failed takes no gateways.
- name: Read the gateway chassis of each network
  overlay.ovn._plan:
    step: plan.stored.membership
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Update the optional features before the host becomes a gateway again
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: feature_event
  vars:
    common_event: host_returning

- name: Test the tunnels of the host before it becomes a gateway again
  ansible.builtin.import_tasks: admit_gateways.yml
  vars:
    network_returning: true

- name: Determine the networks for which the host becomes a gateway
  overlay.ovn._plan:
    step: plan.gateways.plan_return
  register: __network_planned

- name: Record that the host returns
  overlay.ovn._plan:
    step: plan.carrier.announce
    change: return

- name: Check the uplinks of the returning hosts
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: check_carrier
  vars:
    common_change: return
    common_chassis: []
    common_timeout: "{{ ovn_wait_timeout | default(60) }}"

- name: Require a carrier on a host that takes over networks
  ansible.builtin.fail:
    msg: "{{ __common_carrier.rejected[__common_host.system_id] }}"
  when: __common_host.system_id in __common_carrier.rejected | default({})

- name: Stop using the host as a gateway for uplinks that were removed from it
  overlay.ovn.chassis_membership:
    name: "{{ __common_host.system_id }}"
    state: absent
    networks: "{{ __network_planned.leaves }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  when: __network_planned.evacuated and __network_planned.leaves | length > 0
  throttle: 1
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Copy the NAT state to the gateways that take over
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: begin_handover
  vars:
    common_handover: "{{ __common_moves.handover }}"
  when: __common_moves.handover | default({}) | length > 0

- name: Return the hosts with a carrier before those without
  overlay.ovn.chassis_membership: &return
    name: "{{ __common_host.system_id }}"
    networks: "{{ __network_planned.joins }}"
    start_bfd: "{{ omit if lookup('overlay.ovn._settings', 'run.hands_over') else false }}"
    wait: true
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  when: __common_host.system_id in __common_carrier.first | default([])
  throttle: 1
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Add the chassis back to its HA chassis groups and wait for gateway failback
  overlay.ovn.chassis_membership: *return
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

- name: Show the active gateway chassis
  ansible.builtin.debug:
    msg: "{{ __network_result.gateways }}"
  when: __network_result.gateways | default([]) | length > 0
