# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Trace a connection, and show why it fails and how to fix it: -e ovn_from=c1 -e ovn_to=www -e ovn_port=443.
# Sends no packet and changes nothing.
- name: Validate the command line and inventory
  hosts: "{{ lookup('overlay.ovn._settings', 'hosts.everyone') }}"
  tags: [always]
  gather_facts: false
  strategy: &linear "{{ lookup('overlay.ovn._settings', 'run.strategy') }}"
  tasks:
    - name: Validate tags, host limit and inventory groups
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected
      vars:
        common_needs_root: false

- name: Gather network facts from the central hosts
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Gather facts
      overlay.ovn._builtin:
        module: gather_facts
        args:
          gather_subset: ["!all", min, network]

- name: Explain why traffic between two endpoints is allowed or blocked
  hosts: "{{ ovn_central_group | default('ovn_central') }}:{{ ovn_chassis_group | default('ovn_chassis') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Trace the connection and report the result
      ansible.builtin.import_role:
        name: overlay.ovn.diagnostics
        tasks_from: explain
