# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Trace failed test pings through the OVN logical flows
  overlay.ovn.reachability:
    expectations: "{{ __diagnostics_failed_pings }}"
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  register: __diagnostics_ping_traces
  failed_when: false
  ignore_unreachable: true
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
  vars:
    __common_lost: "{{ __diagnostics_lost }}"
