# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Wait until each chassis sends encrypted packets to all other chassis
  overlay.ovn.ipsec_info:
    check: sending
    peers: "{{ __ipsec_plan.peers }}"
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: "{{ ovn_ipsec_timeout }}"
  register: __ipsec_sending
  failed_when: false

# A slower chassis may have renegotiated its connections meanwhile, which resets the packet counters.
- name: Send encrypted test packets again after all chassis have enabled IPsec
  overlay.ovn.ipsec_info:
    check: sending
    peers: "{{ __ipsec_plan.peers }}"
    timeout: "{{ ovn_ipsec_timeout }}"
  failed_when: false
  when: __ipsec_sending.msg is not defined

- name: Wait until each chassis receives encrypted packets from all other chassis
  overlay.ovn.ipsec_info:
    check: receiving
    peers: "{{ [] if __ipsec_sending.msg is defined else __ipsec_plan.peers }}"
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    timeout: "{{ ovn_ipsec_timeout }}"
  register: __ipsec_receiving
  failed_when: false

- name: Collect the results of the encrypted tunnel tests
  overlay.ovn._plan:
    step: features.ipsec.feature.evaluate_tunnels
  register: __ipsec_tunnels
  run_once: true

- name: Return to unencrypted tunnels because the encrypted tunnels do not work
  ansible.builtin.include_tasks: database.yml
  vars:
    ipsec_enabled: false
  when: __ipsec_tunnels.errors is truthy and not __ipsec_tunnels.enforced

- name: Fail if the encrypted tunnels do not work
  ansible.builtin.fail:
    msg: "{{ __ipsec_tunnels.errors }}{{ 'Encryption stays enabled.' if __ipsec_tunnels.enforced else 'Encryption was disabled again.' }}"
  when: __ipsec_tunnels.errors is truthy
  run_once: true
