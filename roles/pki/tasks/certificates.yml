# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# One round of pki_certificate. pki_trusted: the authorities. pki_looking: whether nothing is written. pki_renew: whether certificates are
# replaced that would still do. pki_signed: those that were signed, by authority.
- name: "Manage host certificates: {{ pki_round }}"  # noqa: args[module]
  overlay.ovn.pki_certificate:
    certificate: "{{ pki_signed[item.name][item.common_name] | default(omit) }}"
    renew: "{{ pki_renew | default(false) }}"
  module_defaults:
    overlay.ovn.pki_certificate: "{{ __pki_certificates[item.name] }}"
  loop: "{{ __pki_identities }}"
  loop_control:
    label: "{{ item.name }}"
  check_mode: "{{ ansible_check_mode or pki_looking | default(false) }}"
  register: __pki_looked
  changed_when: __pki_looked.differs | default(false) and not pki_looking | default(false)
