# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The files of members are in place: now nothing that is started begins a cluster of its own.
- name: Start the existing RAFT members
  ansible.builtin.systemd_service:
    name: "{{ __central_units[item] }}.service"
    state: started
  loop: "{{ ['OVN_Northbound', 'OVN_Southbound'] | difference(__central_joins | map(attribute='name')) }}"

- name: Read the state of the database cluster again
  ansible.builtin.include_tasks: plan.yml
  vars:
    central_wait_for: members
  when: not ansible_check_mode

- name: Remove stale RAFT members that have the same address as this host
  overlay.ovn.cluster_member:
    name: "{{ item.0.name }}"
    server_id: "{{ item.1 }}"
    state: absent
  loop: "{{ __central_steps | subelements('ghosts') }}"
  loop_control:
    label: "{{ item.0.name }} {{ item.1 }}"
  delegate_to: "{{ item.0.member }}"

- name: Join the RAFT clusters
  overlay.ovn.cluster_member:
    name: "{{ item.name }}"
    address: "{{ item.address }}"
    remotes: "{{ item.remotes }}"
    cluster_id: "{{ item.cluster_id or omit }}"
    discard: "{{ item.discard or omit }}"
  loop: "{{ __central_joins }}"
  loop_control:
    label: "{{ item.name }}"
  register: __central_joined
