# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on all central hosts. Those that ovn_hosts names leave the databases' clusters.
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml

- name: Plan the removal of RAFT members
  ansible.builtin.set_fact:
    __central_removal: "{{ __central_looked.results | overlay.ovn.cluster_removal(__common_db.central.places, __common_hosts.named) }}"
  run_once: true

- name: Fail if removing the cluster members would cause data loss or loss of quorum
  ansible.builtin.fail:
    msg: "{{ __central_removal.faults }}"
  when: __central_removal.faults | length > 0
  run_once: true

- name: Remove the members from the RAFT clusters
  overlay.ovn.cluster_member:
    name: "{{ item.name }}"
    server_id: "{{ item.server_id }}"
    state: absent
  loop: "{{ __central_removal.steps }}"
  loop_control:
    label: "{{ item.name }} {{ item.address }}"
  delegate_to: "{{ item.member }}"
  run_once: true

- name: Stop the central services and delete the databases on removed hosts
  ansible.builtin.include_tasks: absent.yml
  when: inventory_hostname in __central_removal.answering

- name: Show the manual steps that complete the removal of the central hosts
  ansible.builtin.debug:
    msg: >-
      Delete {{ __central_removal.hosts | join(', ') }} from the group {{ __common_hosts.central_group }}; otherwise the site playbook adds
      the host to the cluster again. If the host is also a chassis that will not return, run the decommission playbook for it.
      Then run the site playbook without --tags and --limit to update the database endpoints on all hosts.
      Do this before you remove another central host.
  when: __central_removal.hosts | length > 0
  run_once: true
