# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Determine whether tunnel encryption must be enabled, kept or disabled
  ansible.builtin.set_fact:
    __ipsec_plan: "{{ hostvars | overlay.ovn._ipsec_plan(__ipsec_run) }}"
  run_once: true

- name: Fail if the IPsec settings are invalid or would disconnect a chassis
  ansible.builtin.fail:
    msg: "{{ __ipsec_plan.errors }}"
  when: __ipsec_plan.errors | length > 0
  run_once: true
