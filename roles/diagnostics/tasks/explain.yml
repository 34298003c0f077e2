# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Trace the connection through OVN
  overlay.ovn._plan:
    step: plan.diagnostics.trace
  register: __diagnostics_trace
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

# An unreachable host is named in the report.
- name: Read the interfaces, tunnels and bridge mappings of the chassis
  overlay.ovn.chassis_info:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: 5
  register: __diagnostics_host_seen
  failed_when: false
  ignore_unreachable: true
  any_errors_fatal: false
  when: inventory_hostname in __diagnostics_trace.hosts

- name: Read the history of network changes
  overlay.ovn.undo_history:
    path: "{{ lookup('overlay.ovn._settings', 'run.undo_dir') }}"
    export: true
  register: __diagnostics_history
  when: inventory_hostname in __common_hosts.central

- name: Show the result of the connection trace and the suggested fix
  overlay.ovn._plan:
    step: plan.diagnostics.report_trace
  run_once: true
