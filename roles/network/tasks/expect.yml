# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run when the NICs are attached: what a check run foresees is judged with the change of the networks.
- name: Run the reachability tests defined in the variable ovn_expectations
  overlay.ovn.reachability:
    expectations: "{{ ovn_expectations }}"
    fail_on_advisory: false
    nb_connection: "{{ __common_db.northbound }}"
    sb_connection: "{{ __common_db.southbound }}"
  when:
    - ovn_expectations | default([], true) | length > 0
    - ovn_state | default('present') == 'present'
    - not ansible_check_mode
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
