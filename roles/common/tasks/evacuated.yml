# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run once for all hosts. Sets __common_evacuated: those that playbooks/evacuate.yml took out of service.
- name: Look who is in which gateway group
  ansible.builtin.include_tasks: membership.yml
  when: not __common_northbound_missing

- name: Note which hosts were evacuated, and which chassis are gateways of networks
  ansible.builtin.set_fact:
    __common_evacuated: >-
      {{ __common_system_ids | dict2items | selectattr('value', 'in', __common_membership.evacuated | default([])) | map(attribute='key')
         | list }}
    __common_gateway_members: "{{ __common_membership | default({}) | overlay.ovn.gateway_members }}"

- name: Say which hosts are left alone
  ansible.builtin.debug:
    msg: "{{ item }} was evacuated and is left alone. playbooks/restore.yml -e ovn_hosts={{ item }} brings it back."
  loop: "{{ __common_evacuated | select('in', ansible_play_hosts) | list }}"
