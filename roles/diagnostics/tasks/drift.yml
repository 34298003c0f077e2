# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Show what others manage and what was not compared
  overlay.ovn._plan:
    step: plan.diagnostics.report_drift
  run_once: true

- name: Store the detected configuration drift in the variable ovn_drift
  ansible.builtin.set_fact:
    ovn_drift: "{{ __diagnostics_output.artifacts.ovn_differences }}"  # noqa: var-naming[no-role-prefix]
  run_once: true

- name: Publish the configuration drift report as an AWX job artifact
  ansible.builtin.set_stats:
    data: "{{ __diagnostics_output.artifacts }}"
    aggregate: false
  run_once: true

- name: Fail if the configuration has drifted
  ansible.builtin.assert:
    that: ovn_drift | length == 0
    success_msg: Networks, uplinks and NICs agree with the inventory.
    fail_msg: "{{ ovn_drift }}"
  run_once: true
