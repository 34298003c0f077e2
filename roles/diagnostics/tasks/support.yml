# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that the directory for the support bundle exists
  overlay.ovn._plan:
    step: plan.diagnostics.choose_bundle_path
  run_once: true

- name: Collect diagnostics from each host
  ansible.builtin.script:
    cmd: support.sh {{ 'central' if inventory_hostname in __common_hosts.central else '' }}
    executable: /bin/sh
  register: __diagnostics_gathered
  environment: "{{ __common_db.credentials | combine(__diagnostics_databases) }}"
  vars:
    __diagnostics_databases:
      OVN_NB_DB: "{{ [ovn_northbound_connection | default([])] | flatten | join(',') }}"
      OVN_SB_DB: "{{ [ovn_southbound_connection | default([])] | flatten | join(',') }}"
  # The output is not redacted yet.
  no_log: true
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  any_errors_fatal: false
  check_mode: false

- name: Find the addresses of the central hosts
  ansible.builtin.import_tasks: facts.yml

- name: Read the databases, and write the support bundle on the controller
  overlay.ovn._plan:
    step: plan.diagnostics.write_bundle
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"
