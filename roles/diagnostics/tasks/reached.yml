# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Run the configured reachability tests against the OVN logical flows
  overlay.ovn.reachability:
    expectations: "{{ ovn_expectations }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __diagnostics_reached
  failed_when: false
  ignore_unreachable: true
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
  vars:
    __common_lost: "{{ __diagnostics_lost }}"
