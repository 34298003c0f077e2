# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A user-provided certificate may still be signed by an old CA.
- name: Verify the certificates against the new CAs
  overlay.ovn._certificates:
    certificates: "{{ lookup('overlay.ovn._settings', 'settings.pki:Pki.without_old_cas') }}"
  check_mode: true
  changed_when: false

- name: Stop trusting the previous CAs
  overlay.ovn._certificates:
    certificates: "{{ lookup('overlay.ovn._settings', 'settings.pki:Pki.without_old_cas') }}"

- name: Load the remaining CA certificates into the services of optional features
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: feature_event
  vars:
    common_event: certificates_changed

- name: Delete the CA files from hosts that no longer act as the CA
  overlay.ovn._host_config:
    config:
      files:
        - path: "{{ __common_run.ca_dir }}/central"
        - path: "{{ __common_run.ca_dir }}/chassis"
  loop: "{{ __pki_plan.former_keepers }}"
  run_once: true
  delegate_to: "{{ item }}"
