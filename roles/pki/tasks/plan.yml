# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read which CA certificates each host stores and trusts
  overlay.ovn.pki_info:
    authorities_folder: "{{ __common_run.ca_dir }}"
  loop: "{{ __pki_keepers }}"
  delegate_to: "{{ item }}"
  run_once: true
  ignore_unreachable: true
  # Else a host that is dead ends the run of a task that runs once, though it is ignored.
  ignore_errors: true  # noqa: ignore-errors
  register: __pki_seen

- name: Select the host that stores the CA and signs certificates
  ansible.builtin.set_fact:
    __pki_plan: "{{ __pki_seen.results | overlay.ovn.pki_plan(*__pki_plan_arguments) }}"
  run_once: true

- name: Fail if the CAs are unavailable or unsafe to use
  ansible.builtin.fail:
    msg: "{{ __pki_plan.faults }}"
  when: __pki_plan.faults | length > 0
  run_once: true
