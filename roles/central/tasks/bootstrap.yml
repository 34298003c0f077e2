# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure the firewall for the cluster ports of the first member
  overlay.ovn._host_config:
    config: "{{ __central_member.before_bootstrap }}"
  when: __central_member.bootstraps | length > 0

- name: Bootstrap the RAFT clusters from the existing databases
  overlay.ovn.cluster_member:
    name: "{{ item.name }}"
    address: "{{ item.address }}"
    discard: "{{ item.discard }}"
    election_timer: "{{ ovn_central_election_timer | default(omit) }}"
  loop: "{{ __central_member.bootstraps }}"
  loop_control:
    label: "{{ item.name }}"
