# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Change the election timer of the RAFT clusters
  overlay.ovn.cluster_member:
    name: "{{ item.name }}"
    address: "{{ item.address }}"
    election_timer: "{{ item.after }}"
    update_election_timer: true
  loop: "{{ __central_plan.timers }}"
  loop_control:
    label: "{{ item.name }}"
  delegate_to: "{{ item.host | default(inventory_hostname) }}"
  run_once: true
