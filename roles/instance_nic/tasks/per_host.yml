# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The role's dependency skips this if a condition excludes the first host of the play.
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.import_role:
    name: overlay.ovn.common

- name: Read the instances that the host defines
  ansible.builtin.import_tasks: declare.yml

- name: Create and attach instance NICs
  ansible.builtin.import_tasks: apply.yml
  vars:
    __instance_nic_per_host: true
