# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# pki_rotation: what will be rotated, if anything.
- name: Read which CA certificates each host stores and trusts
  overlay.ovn.pki_info:
    authorities_folder: "{{ __common_run.ca_dir }}"
  loop: "{{ lookup('overlay.ovn._settings', 'settings.pki:Pki.ca_hosts') }}"
  delegate_to: "{{ item }}"
  run_once: true
  # The planning steps handle failed and unreachable hosts.
  ignore_errors: true  # noqa: ignore-errors
  register: __pki_found

- name: Select the host that stores the CA and signs certificates
  overlay.ovn._plan:
    step: plan.pki.select_ca_host
    results: "{{ __pki_found.results }}"
    rotation: "{{ pki_rotation | default('') }}"
  run_once: true

- name: Create missing CAs
  ansible.builtin.include_tasks: authorities.yml
  when: __pki_plan.missing
