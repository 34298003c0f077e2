# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# preflight.yml: the southbound database will no longer listen where chassis may be connected (__central_lost, __central_then).
- name: List the registered chassis
  overlay.ovn.chassis_membership_info:
  register: __central_chassis

- name: Fail if changing the southbound listener would disconnect chassis
  ansible.builtin.assert:
    that: __central_left | length == 0 or __common_run.central_force
    fail_msg: >-
      The southbound database would stop listening on {{ __central_lost | join(', ') }}, but this run would not reconfigure these chassis:
      {{ __central_left | join(', ') }}. They would no longer receive network changes. Run the site playbook without --tags and --limit when
      all hosts are reachable. To continue anyway, add -e ovn_central_force=true, and reconnect the chassis later with the site playbook
      (for evacuated chassis, the return_to_service playbook). Nothing was changed.
    quiet: true
  vars:
    __central_tells: "{{ 'chassis' in __common_run.tags or 'central' not in __common_run.tags }}"
    __central_left: >-
      {{ __central_chassis.chassis
         | overlay.ovn.chassis_left(__common_identities, ansible_play_hosts_all if __central_tells else []) }}
