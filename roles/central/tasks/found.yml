# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Bootstrap the RAFT clusters from the existing databases
  overlay.ovn.cluster_member:
    name: "{{ item.name }}"
    address: "{{ item.address }}"
    discard: "{{ item.discard }}"
    election_timer: "{{ ovn_central_election_timer | default(omit) }}"
  loop: "{{ __central_steps | selectattr('action', 'equalto', 'found') }}"
  loop_control:
    label: "{{ item.name }}"
