# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Issue and install host certificates
  ansible.builtin.include_role:
    name: overlay.ovn.pki
  when: __common_db.tls
