# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The other end of a tunnel may be outside --limit, so the tasks are delegated. The evaluation handles failed and unreachable hosts.
- name: Exchange test packets between the chassis
  ignore_unreachable: true
  any_errors_fatal: false
  block:
    - name: Read the packet counters of the tunnels
      overlay.ovn.tunnel_info:
        peers: "{{ __network_planned.test.peers }}"
        wait_timeout: 20
        ovs_connection: "{{ item.ovs_connection | default(omit, true) }}"
      loop: "{{ __network_planned.test.probes[inventory_hostname] }}"
      loop_control:
        label: "{{ item.host }}"
      delegate_to: "{{ item.host | default(inventory_hostname) }}"
      register: __network_tunnels_before
      failed_when: false

    # Each reading sends packets too. If one host takes all readings in turn, some of those arrive between the two of every chassis.
    - name: Send test packets through the tunnels
      overlay.ovn.tunnel_info:
        peers: "{{ __network_planned.test.peers }}"
        wait_timeout: 0
        ovs_connection: "{{ item.item.ovs_connection | default(omit, true) }}"
      loop: "{{ __network_tunnels_before.results | default([]) | selectattr('counters', 'defined') }}"
      loop_control:
        label: "{{ item.item.host }}"
      delegate_to: "{{ item.item.host | default(inventory_hostname) }}"
      when: __network_planned.test.probes | length > 1
      failed_when: false

    - name: Wait for the test packets of the other chassis
      overlay.ovn.tunnel_info:
        peers: "{{ __network_planned.test.peers }}"
        since: "{{ item.counters }}"
        wait_timeout: 5
        ovs_connection: "{{ item.item.ovs_connection | default(omit, true) }}"
      loop: "{{ __network_tunnels_before.results | default([]) | selectattr('counters', 'defined') }}"
      loop_control:
        label: "{{ item.item.host }}"
      delegate_to: "{{ item.item.host | default(inventory_hostname) }}"
      register: __network_tunnels_after
      failed_when: false

- name: Evaluate the tunnel test
  overlay.ovn._plan:
    step: plan.gateways.evaluate_tunnel_test
    test: "{{ __network_planned.test }}"
  register: __network_admission
  run_once: true

- name: Require working tunnels on a new gateway
  ansible.builtin.fail:
    msg: "{{ __network_admission.rejected[__common_host.system_id] }}"
  when: __common_host.system_id in __network_admission.rejected
  # A real run may repair the tunnels before it tests them.
  ignore_errors: "{{ ansible_check_mode }}"
