# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Test the Ansible connection to the host
  ansible.builtin.ping:
  register: __diagnostics_contact
  ignore_unreachable: true
