# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Update the BGP prefixes from a custom playbook
  hosts: ovn_central
  gather_facts: false
  tasks:
    - name: Update the BGP prefixes
      ansible.builtin.import_role:
        name: overlay.ovn.bgp
        tasks_from: refresh
