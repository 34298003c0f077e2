# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An instance that is killed together with its lab host would leave cgroups on the machine.
- name: Stop the instances of the cluster
  hosts: host1
  gather_facts: false
  tasks:
    - name: Stop the instances
      ansible.builtin.command: incus stop --all --force
      changed_when: true
      failed_when: false
