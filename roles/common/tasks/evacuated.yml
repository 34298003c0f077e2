# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Sets __common_evacuated on each host: whether playbooks/evacuate.yml took it out of service.
- name: Look who is in which gateway group
  ansible.builtin.include_tasks: membership.yml
  when: not __common_northbound_missing
  run_once: true

- name: Note whether this host was evacuated
  ansible.builtin.set_fact:
    __common_evacuated: "{{ __common_system_id in __common_membership.evacuated | default([]) }}"

- name: Say which hosts are left alone
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} was evacuated and is left alone. playbooks/restore.yml -e ovn_hosts={{ inventory_hostname }} brings it
      back.
  when: __common_evacuated
