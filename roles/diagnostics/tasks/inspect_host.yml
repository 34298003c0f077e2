# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Failures are collected here and reported together by report_status.yml.
- name: Inspect the daemons, flows, interfaces and certificates, and send test pings
  overlay.ovn._plan:
    step: plan.status.inspect_host
  register: __diagnostics_host

- name: Prepare the health checks of the optional features
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: feature_event
  vars:
    common_event: status
  when: __diagnostics_host.reachable
  ignore_errors: true  # noqa: ignore-errors
  ignore_unreachable: true

- name: Check the optional features that the host uses
  overlay.ovn._plan:
    step: plan.feature_inspection.health
  when: __diagnostics_host.reachable
