# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# pki_renew: whether to replace valid certificates too.
- name: Install openssl
  overlay.ovn._packages:
    names: [openssl]

- name: Install the CA certificates and create signing requests
  overlay.ovn._certificates:
    certificates: "{{ lookup('overlay.ovn._settings', 'settings.pki:Pki.certificates') }}"
  register: __pki_requested

- name: Load the CA certificates into the services of optional features
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: feature_event
  vars:
    common_event: certificates_changed

- name: Sign the certificate requests
  overlay.ovn.pki_authority:
    name: "{{ item.issuer }}"
    folder: "{{ __common_run.ca_dir }}"
    requests: "{{ item.requests }}"
    # Passing certificate_days, even as omit, would override a user's module_defaults.
    until_ca_expires: true
    max_days: "{{ item.days or omit }}"
  loop: "{{ lookup('overlay.ovn._settings', 'settings.pki:Pki.requests') }}"
  loop_control:
    label: "{{ item.name }}"
  register: __pki_signed
  # Signing writes nothing on the CA host.
  changed_when: false
  run_once: true
  delegate_to: "{{ __pki_plan.keeper or inventory_hostname }}"

- name: Install the signed certificates
  overlay.ovn._certificates:
    certificates: "{{ lookup('overlay.ovn._settings', 'settings.pki:Pki.signed') }}"

- name: Load the signed certificate into the services of optional features
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: feature_event
  vars:
    common_event: certificates_changed
