# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Gather network facts from the central hosts
  ansible.builtin.setup:
    gather_subset: ["!all", min, network]
  register: __diagnostics_contact
  ignore_unreachable: true
