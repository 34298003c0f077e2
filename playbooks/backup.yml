# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Back up both databases on every central host, to a timestamped directory in /var/backups/ovn. The last 14 backups are kept.
#   -e ovn_central_backup_name=NAME       create a named backup, which is never deleted automatically
#   -e ovn_central_compact=true           compact the databases afterwards
#   -e ovn_central_backup_fetch_dir=DIR   also copy the backup to this directory on the controller
# To restore a backup, run central_restore.yml.
- name: Validate the command-line options and inventory groups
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
        common_playbook: backup

- name: Back up the OVN databases
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Check that no host serves another deployment
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: check_deployment
        rolespec_validate: false
      vars:
        common_reads_only: true

    - name: Create a backup on each central host
      ansible.builtin.import_role:
        name: overlay.ovn.central
        tasks_from: backup

    - name: Back up the data of optional features
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: feature_event
      vars:
        common_event: backup

- name: Summarize the changes
  hosts: "{{ ovn_central_group | default('ovn_central') }}"
  gather_facts: false
  strategy: *linear
  tasks:
    - name: Show and publish the summary
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: summary
