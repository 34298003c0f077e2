# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Plan the network configuration
  overlay.ovn._plan:
    step: plan.networks.prepare
  register: __network_planned
  run_once: true
  delegate_to: "{{ __common_db.host or inventory_hostname }}"
  environment: "{{ __common_db.credentials }}"

- name: Create, update or delete networks, ACLs, forwards, load balancers, peerings and NIC ports
  overlay.ovn.networks:
    return_stale_udp: true
  module_defaults:
    overlay.ovn.networks: "{{ __network_planned.arguments | default({}) }}"
  when: __network_planned.arguments | length > 0
  register: __network_made
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Evaluate the network change
  overlay.ovn._plan:
    step: plan.networks.finish
  register: __network_planned
  run_once: true

- name: Copy the history of network changes to all central hosts
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: replicate_history
  when: __network_planned.copies

- name: Make running UDP streams follow the change
  overlay.ovn.udp_flush:
    streams: "{{ __network_made.stale_udp.streams }}"
    nb_cfg: "{{ __network_made.stale_udp.nb_cfg }}"
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
  when:
    - __network_made.stale_udp is defined
    - ovn_chassis_group | default('ovn_chassis') in group_names
    - not lookup('overlay.ovn._settings', 'host.skipped')
