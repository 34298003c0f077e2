# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on all central hosts. Those that ovn_hosts names leave the databases' clusters.
- name: Look at the databases
  ansible.builtin.import_tasks: gather.yml

- name: See who can go
  ansible.builtin.set_fact:
    __central_removal: "{{ __central_looked.results | overlay.ovn.cluster_removal(__common_central.places, __common_asked) }}"
  run_once: true

- name: Refuse what would cost rows, or the clusters their leaders
  ansible.builtin.fail:
    msg: "{{ __central_removal.faults }}"
  when: __central_removal.faults | length > 0
  run_once: true

- name: Let the clusters forget their servers
  overlay.ovn.cluster_member:
    name: "{{ item.name }}"
    server_id: "{{ item.server_id }}"
    state: absent
  loop: "{{ __central_removal.steps }}"
  loop_control:
    label: "{{ item.name }} {{ item.address }}"
  delegate_to: "{{ item.member }}"
  run_once: true

- name: Stop the central services where they are to go, and delete the databases there
  ansible.builtin.include_tasks: absent.yml
  when: inventory_hostname in __central_removal.answering

- name: Say what is left to do
  ansible.builtin.debug:
    msg: >-
      Take {{ __central_removal.hosts | join(', ') }} out of the group {{ ovn_central_group | default('ovn_central') }}, then run the
      playbook site for all hosts, without --tags and --limit, before another central host is removed: the other hosts still look for the
      databases there, too. As long as it is in the group, that run lets it join again.
  when: __central_removal.hosts | length > 0
  run_once: true
