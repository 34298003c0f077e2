# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run before any host is touched: what is wrong with the networks and NICs of the inventory is told now.
# On the first day the database does not listen yet, and at worst it is down: then they are judged by themselves, and the real task tells
# what rests on the database.
- name: Look whether the northbound database can be read yet, and where the NICs are by now
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_document
  vars:
    common_patience: 5

- name: Judge networks and NICs as a whole
  ansible.builtin.include_tasks: main.yml
  when: __common_remembered.document is defined
  vars:
    __network_judging: true

- name: Say that there is no database to judge against
  ansible.builtin.debug:
    msg: >-
      The northbound database cannot be read by now ({{ __common_remembered.msg | default('it is not set up') }}), so the networks and NICs
      of the inventory are judged by themselves: what clashes with others in the database is told when it is there.
  when: __common_remembered.document is not defined
  run_once: true

- name: See which NICs belong to which host
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: assigned
  when: __common_remembered.document is not defined

- name: Judge networks and NICs by themselves
  ansible.builtin.include_tasks: networks.yml
  when: __common_remembered.document is not defined
  vars:
    __network_judging: true
    __network_patience: 1

- name: Forget what was only judged
  ansible.builtin.set_fact:
    __network_was_rehearsed: "{{ __network_made.expectations is defined }}"
    __network_made: {}
  run_once: true
