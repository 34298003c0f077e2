# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Draw the networks and the hosts they are on, as a page for a browser: ovn.html, or the file that -e ovn_graph=FILE names. An ending of
# .svg makes an image, .mmd a Mermaid flowchart. With -e ovn_graph_source=inventory it is drawn from that alone, and no host is asked.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Picture
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: "{{ ovn_graph_source | default('databases') == 'databases' }}"
  gather_subset: ["!all", min, network]
  tasks:
    - name: Draw it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: graph
