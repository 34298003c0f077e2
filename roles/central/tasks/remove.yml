# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Run this on all central hosts. Those in ovn_hosts leave the RAFT clusters.
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml

- name: Plan the removal of RAFT members
  overlay.ovn._plan:
    step: plan.central_removal.members
  register: __central_removal
  run_once: true

- name: Remove the members from the RAFT clusters
  overlay.ovn.cluster_member:
    name: "{{ item.name }}"
    server_id: "{{ item.server_id }}"
    state: absent
  loop: "{{ __central_removal.steps }}"
  loop_control:
    label: "{{ item.name }} {{ item.address }}"
  delegate_to: "{{ item.member | default(inventory_hostname) }}"
  run_once: true

- name: Stop the central services and delete the databases on removed hosts
  ansible.builtin.include_tasks: absent.yml
  when: inventory_hostname in __central_removal.answering

- name: Show the manual steps that complete the removal of the central hosts
  overlay.ovn._plan:
    step: plan.central_removal.next_steps
    hosts: "{{ __central_removal.hosts }}"
  run_once: true
