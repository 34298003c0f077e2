# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure ovn-northd
  ansible.builtin.import_tasks: northd.yml

# The site playbook validates the variables once for all hosts, and includes apply.yml directly.
- name: Apply the network configuration
  ansible.builtin.import_tasks: apply.yml

- name: Save the diagram of a dry run
  ansible.builtin.import_tasks: graph.yml
