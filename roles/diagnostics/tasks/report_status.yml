# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Show the status of chassis, networks and NICs, and the ping results
  overlay.ovn._plan:
    step: plan.status.report
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Publish the health check results as AWX job artifacts
  ansible.builtin.set_stats:
    data: "{{ __diagnostics_output.artifacts }}"
    aggregate: false
  run_once: true

- name: Write the health check results to a JSON file
  ansible.builtin.import_tasks: write_output.yml

- name: Fail if the health checks found problems
  overlay.ovn._plan:
    step: plan.status.verdict
  run_once: true
