# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Failures are collected here and reported together by report_status.yml.
- name: Inspect the daemons, flows, interfaces and certificates, and send test pings
  overlay.ovn._plan:
    step: plan.status.inspect_host
  register: __diagnostics_host

- name: Check the optional features that the host uses
  ansible.builtin.include_role:
    name: overlay.ovn.{{ __diagnostics_role }}
    tasks_from: status
    apply:
      ignore_errors: true
      ignore_unreachable: true
  loop: "{{ hostvars | overlay.ovn._status_roles(inventory_hostname) if __diagnostics_host.reachable else [] }}"
  loop_control:
    loop_var: __diagnostics_role

- name: Record the state of the optional features
  overlay.ovn._plan:
    step: plan.status.record_features
  when: __diagnostics_host.reachable
