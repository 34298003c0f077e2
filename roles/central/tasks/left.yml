# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# preflight.yml: the southbound database will no longer listen where chassis may be connected (__central_lost, __central_then).
- name: Look which chassis are connected
  overlay.ovn.chassis_membership_info:
  register: __central_chassis

- name: Refuse to move the southbound database away from chassis that this run does not reach
  ansible.builtin.assert:
    that: __central_left | length == 0 or ovn_central_force | default(false) | bool
    fail_msg: >-
      This run would have the southbound database listen on {{ __central_lost | join(', ') }} no longer, and not tell these chassis:
      {{ __central_left | join(', ') }}. Nothing new would reach their instances. Run the playbook site for all hosts, without --tags
      and --limit, when all of them answer. To leave these behind: -e ovn_central_force=true. The next run of site that reaches them
      connects them again; for evacuated ones restore.yml does. Nothing was changed.
    quiet: true
  vars:
    __central_tells: "{{ 'chassis' in __common_run_tags or 'central' not in __common_run_tags }}"
    __central_left: >-
      {{ __central_chassis.chassis
         | overlay.ovn.chassis_left(__common_identities, ansible_play_hosts_all if __central_tells else []) }}
