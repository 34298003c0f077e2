# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that no host serves another deployment, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: check_deployment
  when: lookup('overlay.ovn._settings', 'plan.deployment:Verification.pending')

# The survey of the site playbook may already have found that the CAs are missing.
- name: Find or create the certificate authorities (CAs)
  ansible.builtin.include_tasks: "{{ 'authorities' if lookup('overlay.ovn._settings', 'settings.pki:Pki.ca_missing') else 'find' }}.yml"

- name: Find missing or expiring host certificates
  overlay.ovn._plan:
    step: plan.pki.inspect
  register: __pki_inspected

- name: Issue host certificates
  ansible.builtin.include_tasks: issue.yml
  when: __pki_inspected.differs
