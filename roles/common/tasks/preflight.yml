# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Former name of the role overlay.ovn.preflight.
- name: Validate the inventory
  ansible.builtin.import_role:
    name: overlay.ovn.preflight

# Playbooks that use this entry point test "when: __common_evacuated". Later ones expect a list of hosts in that variable.
- name: Enable the legacy format of the host evacuation status
  ansible.builtin.set_fact:
    __common_evacuated_as_flag: true
