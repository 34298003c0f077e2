# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Issue host certificates unless the pki role already ran
  ansible.builtin.include_role:
    name: overlay.ovn.pki
  when: lookup('overlay.ovn._settings', 'settings.pki:Pki.needed')
