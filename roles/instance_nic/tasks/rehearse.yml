# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Verify that the NIC changes pass the configured reachability tests
  overlay.ovn.networks:
    network_nics: "{{ __common_nic_entries }}"
    adopt: "{{ __common_base_names | length > 0 }}"
    expectations: "{{ ovn_expectations }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  check_mode: true
  changed_when: false
  diff: false
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
