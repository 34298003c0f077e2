# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the instances that the host defines
  ansible.builtin.import_tasks: declare.yml

- name: Detach deleted NICs from their instances
  ansible.builtin.import_tasks: remove.yml
  vars:
    __instance_nic_per_host: true
