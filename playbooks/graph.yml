# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Draw the networks and their hosts to ovn.html, or to the file set with -e ovn_graph=FILE (.svg for an image, .mmd for Mermaid).
# With -e ovn_graph_source=inventory, the graph is drawn from the inventory and no host is contacted.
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
        common_playbook: graph
        common_needs_root: false
        common_offline: &offline "{{ ovn_graph_source | default('databases') != 'databases' }}"

- name: Draw the network topology
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: "{{ ovn_graph_source | default('databases') == 'databases' }}"
  gather_subset: ["!all", min, network]
  strategy: *linear
  vars:
    common_offline: *offline
  tasks:
    - name: Write the network topology diagram to a file
      ansible.builtin.import_role:
        name: overlay.ovn.diagnostics
        tasks_from: graph
