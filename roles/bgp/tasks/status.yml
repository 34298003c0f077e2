# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the prefixes to announce by BGP
  ansible.builtin.import_tasks: read.yml

- name: Read the BGP sessions and compare the announced prefixes with the database
  overlay.ovn.bgp_speaker:
    routes: "{{ {} if __common_system_id in __bgp_evacuated else __bgp_database.routes }}"
  check_mode: true
  changed_when: false
  register: __bgp_observed

- name: Evaluate the state of BGP
  ansible.builtin.set_fact:
    __bgp_status: "{{ __bgp_observed | overlay.ovn._bgp_status if __bgp_observed.sessions is defined else __bgp_observed }}"
