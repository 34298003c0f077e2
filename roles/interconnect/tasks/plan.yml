# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the CA certificates of this site
  overlay.ovn.pki_info:
    authorities_folder: "{{ __common_run.ca_dir }}"
  register: __interconnect_pki
  run_once: true
  delegate_to: "{{ __common_db.central_host }}"

- name: Determine which changes the interconnection database hosts need
  ansible.builtin.set_fact:
    __interconnect_plan: "{{ __interconnect_databases.results | overlay.ovn._interconnect_plan(hostvars, __interconnect_request) }}"
  run_once: true

- name: Fail if the interconnection databases cannot be changed safely
  ansible.builtin.fail:
    msg: "{{ __interconnect_plan.errors }} The interconnection was not changed."
  when: __interconnect_plan.errors | length > 0
  run_once: true
