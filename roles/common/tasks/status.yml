# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Ask the databases for chassis, networks and NICs
  ansible.builtin.import_tasks: read_status.yml

- name: Check who reaches whom
  ansible.builtin.include_tasks: reached.yml
  when: ovn_expectations | default([]) | length > 0

# For all hosts at once, as in assigned.yml. ovn_status_outside: addresses behind the uplinks that instances should reach, too.
- name: See which host has which pings to send
  ansible.builtin.set_fact:
    __common_planned_pings: "{{ __common_status | overlay.ovn.status_pings(ovn_instances | default([]), __common_outside) }}"
  run_once: true
  vars:
    __common_outside: "{{ (ovn_status_outside | default('')).splitlines() | join(',') | split(',') | map('trim') | select }}"

- name: Look at the databases of this host, where they are in a cluster
  ansible.builtin.include_tasks: members.yml
  when: __common_central_hosts | length > 1 and __common_manages_services
