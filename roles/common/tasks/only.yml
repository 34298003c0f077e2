# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run on the central hosts. Puts the hosts into the group ovn_touched that have NICs of the instances ovn_only, or are to have them,
# for the plays that follow.
- name: Refuse a run without instances, or with instances that are not known
  ansible.builtin.assert:
    that:
      - __common_only | length > 0
      - __common_unknown | length == 0
    fail_msg: >-
      {{ 'ovn_instances has no ' ~ __common_unknown | join(', ') if __common_only else 'No instance is named' }}. Say which are meant:
      -e ovn_only=INSTANCE[,INSTANCE]; one that is to go stays in ovn_instances with state: absent until then. Nothing was changed.
    quiet: true
  run_once: true
  vars:
    __common_unknown: "{{ __common_only | difference(ovn_instances | default([]) | map(attribute='name')) }}"

- name: See which NICs are meant
  ansible.builtin.import_tasks: assigned.yml

- name: Look where they are by now
  ansible.builtin.import_tasks: read_document.yml
  vars:
    common_networks: "{{ __common_assigned.nics | map(attribute='named.network') | unique }}"

- name: See which NICs come from other networks
  ansible.builtin.import_tasks: assigned.yml

- name: Choose the hosts
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: ovn_touched
  loop: "{{ __common_assigned.nics | overlay.ovn.hosts_of_nics(__common_nic_places, __common_identities) }}"
  changed_when: false
