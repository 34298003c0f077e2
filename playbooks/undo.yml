# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Take back what a run did to the networks: -e ovn_undo=last, or the name of an earlier change. Without it the last ones are shown.
# With -e ovn_undo_since=true all later changes go, too. This only shows the differences. To do it: -e ovn_undo_confirm=true
# That can be taken back, too.
# The inventory still has the change: correct it before the next run of site.yml.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Networks
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: true
  gather_subset: ["!all", min, network]
  tasks:
    - name: Take the change back
      ansible.builtin.import_role:
        name: overlay.ovn.network
        tasks_from: undo
