# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Keep the current tunnel encryption, which may differ from that in the backup
  ansible.builtin.import_tasks: database.yml
  vars:
    ipsec_enabled: "{{ lookup('overlay.ovn._settings', 'features.ipsec.feature:Ipsec.enforced') }}"
