# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# A node of the AWX workflow in ../vars/awx.yml. AWX passes the artifact ovn_plan of the check job as an extra variable.
- name: Select the branch of the change workflow
  hosts: localhost
  connection: local
  gather_facts: false
  strategy: "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  vars:
    ansible_become: false
  tasks:
    - name: Test whether the check job found changes
      ansible.builtin.assert:
        that: ovn_plan.changed == ovn_awx_expect_changes
        fail_msg: >-
          {{ 'The plan has changes. Start the workflow again.' if ovn_plan.changed else 'The plan is empty, so no approval is needed.' }}
        quiet: true
