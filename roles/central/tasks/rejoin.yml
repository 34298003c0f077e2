# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# central_turn: a host, and how its databases join. Where the run ends in between, the next one finds a host without a file.
- name: Change the protocol (TCP or TLS) of one database cluster member
  run_once: true
  delegate_to: "{{ central_turn.host }}"
  block:
    - name: Leave the RAFT cluster
      overlay.ovn.cluster_member:
        name: "{{ item }}"
        state: left
      loop: "{{ central_turn.daemons }}"

    - name: Rejoin the RAFT cluster with the new protocol (TCP or TLS)
      overlay.ovn.cluster_member:
        name: "{{ item.name }}"
        address: "{{ item.address }}"
        remotes: "{{ item.remotes }}"
        cluster_id: "{{ item.cluster_id }}"
      loop: "{{ central_turn.databases }}"
      loop_control:
        label: "{{ item.name }}"

- name: Start the central services on the host that rejoined the cluster
  ansible.builtin.import_tasks: turn.yml
