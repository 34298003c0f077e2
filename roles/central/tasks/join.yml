# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait for the existing RAFT members
  ansible.builtin.include_tasks: plan.yml
  vars:
    central_wait_for: members
  when: not ansible_check_mode

- name: Remove stale RAFT members that have the same address as this host
  overlay.ovn.cluster_member:
    name: "{{ item.name }}"
    server_id: "{{ item.server_id }}"
    state: absent
  loop: "{{ __central_member.stale_members }}"
  loop_control:
    label: "{{ item.name }} {{ item.server_id }}"
  delegate_to: "{{ item.host }}"

- name: Join the RAFT clusters
  overlay.ovn.cluster_member:
    name: "{{ item.name }}"
    address: "{{ item.address }}"
    remotes: "{{ item.remotes }}"
    cluster_id: "{{ item.cluster_id or omit }}"
    discard: "{{ item.discard or omit }}"
  loop: "{{ __central_member.joins }}"
  loop_control:
    label: "{{ item.name }}"
  register: __central_joined
