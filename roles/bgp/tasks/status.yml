# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Not read.yml: with run_once, an unreachable database host would end the status playbook.
- name: Read the prefixes that the host should announce by BGP
  overlay.ovn.bgp_info:
    nb_connection: "{{ __common_db.northbound }}"
  register: __bgp_database
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Read the BGP sessions and compare the announced prefixes with the database
  overlay.ovn.bgp_speaker:
    routes: "{{ {} if __common_host.system_id in __bgp_evacuated else __bgp_database.routes }}"
  check_mode: true
  changed_when: false
  register: __bgp_observed

- name: Evaluate the state of BGP
  ansible.builtin.set_fact:
    __bgp_status: "{{ __bgp_observed | overlay.ovn._bgp_status if __bgp_observed.sessions is defined else __bgp_observed }}"
