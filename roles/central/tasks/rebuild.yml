# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Run this after restore.yml or recover.yml.
- name: Install the OVN central packages
  ansible.builtin.import_tasks: install.yml

- name: Check that the databases can be rebuilt before stopping them
  ansible.builtin.import_tasks: source.yml
  check_mode: true
  when: not ansible_check_mode
  vars:
    central_trying: true

- name: Write the systemd units and record that a restore is in progress
  overlay.ovn._host_config:
    config: "{{ __central_rebuild.begin }}"

- name: Stop ovn-northd and the databases
  overlay.ovn._host_config:
    config: "{{ __central_rebuild.stop }}"

- name: Rename the obsolete database files to keep them as backups
  overlay.ovn.cluster_member:
    name: "{{ item }}"
    state: left
    force: true
  loop: >-
    {{ lookup('overlay.ovn._settings', 'plan.central_rebuild:Rebuild.obsolete')
       if __central_sources is not skipped else [] }}

- name: Clear the OVN startup options before rebuilding the databases
  overlay.ovn._host_config:
    config: "{{ __central_rebuild.clear_options }}"
  when: __central_rebuild.own | length > 0

- name: Create standalone databases from the backup or the most recent RAFT log
  ansible.builtin.import_tasks: source.yml
  when: not (ansible_check_mode and __common_host.lacks_central)
  vars:
    central_trying: false

- name: Record that the database files were replaced
  overlay.ovn._host_config:
    config: "{{ __central_rebuild.end }}"

- name: Start the rebuilt databases
  ansible.builtin.include_tasks: present.yml
  when: not ansible_check_mode
