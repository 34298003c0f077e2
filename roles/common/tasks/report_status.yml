# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Tell how the cluster is
  run_once: true
  vars:
    __common_others: "{{ __common_client_hosts + groups[ovn_dns_group | default('ovn_dns')] | default([]) }}"
    __common_told: "{{ __common_status | overlay.ovn.status(hostvars, __common_central_hosts, __common_chassis_hosts, __common_others) }}"
    __common_unmet: "{{ [__common_reached.msg] if (__common_reached | default({})).msg is defined else [] }}"
    __common_wrong: "{{ __common_told.faults + __common_unmet }}"
  block:
    - name: Show chassis, networks, NICs and pings
      ansible.builtin.debug:
        msg: "{{ __common_told.lines }}"

    - name: Hand what is wrong to workflows, which decide by it
      ansible.builtin.set_stats:
        data:
          ovn_faults: "{{ __common_wrong }}"
        aggregate: false

    - name: Fail where something is wrong
      ansible.builtin.assert:
        that: __common_wrong | length == 0
        success_msg: Everything is as it should be.
        fail_msg: "{{ __common_wrong }}"
