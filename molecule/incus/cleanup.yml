# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Some cgroup hierarchies are shared with the machine. An instance that is killed together with its lab host would leave cgroups there.
- name: Stop the instances of Incus and LXD
  hosts: ovn_lxd
  gather_facts: false
  tasks:
    - name: Shut down the daemon and its instances
      ansible.builtin.command: "{{ 'lxd' if 'lxd' in lab_packages else 'incus admin' }} shutdown"
      changed_when: true
      failed_when: false
