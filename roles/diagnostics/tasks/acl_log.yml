# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Find the addresses of the central hosts
  ansible.builtin.import_tasks: facts.yml

- name: Determine which ACL log entries to collect
  overlay.ovn._plan:
    step: plan.diagnostics.select_acl_log
  run_once: true
  delegate_to: "{{ __common_db.host }}"
  environment: "{{ __common_db.credentials }}"

- name: Read the ACL log entries of each chassis
  overlay.ovn._plan:
    step: plan.diagnostics.read_acl_log

- name: Show the ACL log entries
  overlay.ovn._plan:
    step: plan.diagnostics.report_acl_log
  run_once: true

- name: Write the ACL log entries to a file
  ansible.builtin.import_tasks: write_output.yml
  vars:
    diagnostics_mode: "0600"

- name: Publish the ACL log entries as an AWX job artifact
  ansible.builtin.set_stats:
    data: "{{ __diagnostics_output.artifacts }}"
    aggregate: false
  run_once: true

- name: Fail if the ACL log is incomplete
  ansible.builtin.fail:
    msg: "{{ __diagnostics_output.errors }}"
  when: __diagnostics_output.errors | length > 0
  run_once: true
