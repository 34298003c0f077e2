# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# For playbooks that list the chassis or dns_zone role without the pki role.
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.import_tasks: main.yml
  vars:
    common_configures_hosts: true

- name: Issue host certificates unless the pki role already ran
  ansible.builtin.include_tasks: issue_certificates.yml
  when: lookup('overlay.ovn._settings', 'settings.pki:Pki.needed') and __common_db.detected.reachable | default(false)
