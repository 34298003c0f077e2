# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# One round of pki_certificate. pki_trusted: the authorities. pki_looking: whether nothing is written. pki_renew: whether certificates are
# replaced that would still do. pki_signed: those that were signed, by authority.
- name: "Manage host certificates: {{ pki_round }}"
  overlay.ovn.pki_certificate:
    folder: "{{ __common_pki }}/{{ item.name }}"
    common_name: "{{ item.common_name }}"
    names: "{{ item.names }}"
    authority: "{{ trusted[item.name] }}"
    ca_certs: "{{ item.trusts | map('extract', trusted) }}"
    certificate: "{{ pki_signed[item.name][item.common_name] | default(omit) }}"
    certificate_file: "{{ ovn_pki_files[item.name].certificate | default(omit) }}"
    private_key_file: "{{ ovn_pki_files[item.name].private_key | default(omit) }}"
    renew: "{{ pki_renew | default(false) }}"
    # Where nobody can sign, a certificate serves to its last day.
    renew_days: "{{ omit if __pki_plan.keeper else 0 }}"
  loop: "{{ __pki_identities }}"
  loop_control:
    label: "{{ item.name }}"
  check_mode: "{{ ansible_check_mode or pki_looking | default(false) }}"
  register: __pki_looked
  changed_when: __pki_looked.differs | default(false) and not pki_looking | default(false)
  vars:
    trusted: "{{ pki_trusted | default(__pki_plan.trusted) }}"
