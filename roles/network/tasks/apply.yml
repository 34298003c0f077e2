# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Plan the network configuration
  overlay.ovn._plan:
    step: plan.networks.prepare
  register: __network_planned
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Create, update or delete networks, ACLs, forwards, load balancers, peerings and NIC ports
  overlay.ovn.networks:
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
