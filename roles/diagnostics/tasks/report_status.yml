# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check whether the network configuration explains the failed test pings
  ansible.builtin.include_tasks: trace_pings.yml
  when: __diagnostics_failed_pings | length > 0

- name: Report the status of the deployment
  run_once: true
  vars:
    __diagnostics_others: "{{ __common_client_hosts + groups[ovn_dns_group] | default([]) }}"
    __diagnostics_told: >-
      {{ __diagnostics_status | overlay.ovn.status(hostvars, __common_central_hosts, __common_chassis_hosts, __diagnostics_others) }}
    __diagnostics_unmet: "{{ [__diagnostics_reached.msg] if (__diagnostics_reached | default({})).msg is defined else [] }}"
    __diagnostics_wrong: "{{ __diagnostics_told.faults + __diagnostics_unmet }}"
  block:
    - name: Show the status of chassis, networks and NICs, and the ping results
      ansible.builtin.debug:
        msg: "{{ __diagnostics_told.lines }}"

    - name: Publish the health check failures as an AWX job artifact
      ansible.builtin.set_stats:
        data:
          ovn_faults: "{{ __diagnostics_wrong }}"
        aggregate: false

    - name: Fail if the health checks found problems
      ansible.builtin.assert:
        that: __diagnostics_wrong | length == 0
        success_msg: No problems found.
        fail_msg: "{{ __diagnostics_wrong }}"
