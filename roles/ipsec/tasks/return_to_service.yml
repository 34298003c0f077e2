# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Encryption may have been enabled or disabled while the host was evacuated. The host counts as in service, so its tunnels are tested.
- name: Record that the host uses IPsec
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: record_feature
  vars:
    common_feature: ipsec

- name: Apply the site's tunnel encryption to the returning host
  ansible.builtin.include_tasks: present.yml
  vars:
    ipsec_returning: true
