# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Back up both databases on each central host, into a folder of /var/backups/ovn that is named by the time. The last 14 stay.
# -e ovn_central_backup_name=NAME makes one that stays; -e ovn_central_compact=true compacts the databases afterwards.
# central_restore.yml is the way back.
- name: Check what the run was started with
  hosts: all:localhost
  tags: [always]
  gather_facts: false
  tasks:
    - name: Refuse a run that would do nothing, or half of it
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: selected

- name: Backups
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  tasks:
    - name: Back up the databases
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: backup
