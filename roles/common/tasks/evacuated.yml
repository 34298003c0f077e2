# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# To be run once for all hosts. Sets __common_evacuated: those that playbooks/evacuate.yml took out of service.
# After preflight.yml, it runs on every host and sets a boolean instead.
- name: Detect whether OVN is already deployed and whether it uses TLS
  ansible.builtin.import_tasks: main.yml

- name: Read which chassis are gateways and which are evacuated
  ansible.builtin.include_tasks: membership.yml
  when: not __common_db.missing

- name: Record the evacuated hosts and the gateway chassis
  ansible.builtin.set_fact:
    __common_evacuated: >-
      {{ inventory_hostname in __common_evacuated_now if __common_evacuated_as_flag | default(false) else __common_evacuated_now }}
    __common_stored_ipsec: "{{ __common_membership.ipsec | default({}) }}"
    __common_evacuated_hosts: "{{ __common_evacuated_now }}"
    __common_gateway_members: "{{ __common_membership | default({}) | overlay.ovn.gateway_members }}"
  vars:
    __common_evacuated_now: >-
      {{ __common_system_ids | dict2items | selectattr('value', 'in', __common_membership.evacuated | default([])) | map(attribute='key')
         | list }}

- name: Report the evacuated hosts that this run skips
  ansible.builtin.debug:
    msg: "Skipping evacuated host {{ item }}. To end its evacuation, run overlay.ovn.return_to_service with -e ovn_hosts={{ item }}."
  loop: "{{ __common_evacuated_hosts | select('in', ansible_play_hosts) | list }}"
  run_once: true
