# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The other end of a tunnel may be outside --limit, so the tasks are delegated. The evaluation handles failed and unreachable hosts.
- name: Exchange test packets between the chassis
  ignore_unreachable: true
  block:
    - name: Read the packet counters of the tunnels
      overlay.ovn.tunnel_info:
        peers: "{{ __network_tunnel_test.peers }}"
        wait_timeout: 20
        ovs_connection: "{{ item.ovs_connection | default(omit, true) }}"
      loop: "{{ __network_tunnel_test.probes[inventory_hostname] }}"
      loop_control:
        label: "{{ item.host }}"
      delegate_to: "{{ item.host | default(inventory_hostname) }}"
      register: __network_tunnels_before
      failed_when: false

    - name: Send test packets through the tunnels
      overlay.ovn.tunnel_info:
        peers: "{{ __network_tunnel_test.peers }}"
        wait_timeout: 0
        ovs_connection: "{{ item.item.ovs_connection | default(omit, true) }}"
      loop: "{{ __network_tunnels_before.results | default([]) | selectattr('counters', 'defined') }}"
      loop_control:
        label: "{{ item.item.host }}"
      delegate_to: "{{ item.item.host | default(inventory_hostname) }}"
      failed_when: false

    - name: Wait for the test packets of the other chassis
      overlay.ovn.tunnel_info:
        peers: "{{ __network_tunnel_test.peers }}"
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
  ansible.builtin.set_fact:
    __network_tunnel_test: "{{ hostvars | overlay.ovn._tunnel_test_verdict(__network_tunnel_test) }}"
  run_once: true

- name: Require working tunnels on a new gateway
  ansible.builtin.fail:
    msg: "{{ __network_tunnel_test.rejected[__common_host.system_id] }}"
  when: __common_host.system_id in __network_tunnel_test.rejected
  # A real run may repair the tunnels before it tests them.
  ignore_errors: "{{ ansible_check_mode }}"

# The site playbook shows these lines in its summary.
- name: Report new gateways that are skipped or not verified
  ansible.builtin.debug:
    msg: "{{ __network_tunnel_test.lines }}"
  when: __network_tunnel_test.lines | length > 0 and network_returning is defined
  run_once: true
