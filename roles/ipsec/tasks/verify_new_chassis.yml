# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The other end of the tunnel may be outside --limit, so its tasks are delegated.
- name: Send encrypted test packets from other chassis to the new chassis
  overlay.ovn.ipsec_info:
    check: sending
    peers: ["{{ __ipsec_plan.addresses[inventory_hostname] }}"]
    timeout: "{{ ovn_ipsec_timeout }}"
  loop: "{{ (__ipsec_plan.addresses | dict2items | selectattr('value', 'in', __ipsec_host.peers_to_test) | map(attribute='key'))[:3] }}"
  delegate_to: "{{ item }}"
  register: __ipsec_senders
  ignore_unreachable: true
  # One reachable chassis is enough. If its packets were not sent, the next task fails.
  ignore_errors: true  # noqa: ignore-errors

- name: Check that encrypted packets pass in both directions
  when: __ipsec_reachable_senders | length > 0
  block:
    - name: Wait until the new chassis receives encrypted packets
      overlay.ovn.ipsec_info:
        check: receiving
        peers: ["{{ __ipsec_plan.addresses[__ipsec_reachable_senders[0]] }}"]
        timeout: "{{ ovn_ipsec_timeout }}"

    - name: Wait until another chassis receives encrypted packets from the new chassis
      overlay.ovn.ipsec_info:
        check: receiving
        peers: ["{{ __ipsec_plan.addresses[inventory_hostname] }}"]
        timeout: "{{ ovn_ipsec_timeout }}"
      delegate_to: "{{ __ipsec_reachable_senders | first | default(inventory_hostname) }}"

    - name: Record that the new chassis passed the tunnel test
      overlay.ovn.ipsec_host:
        ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
        timeout: "{{ ovn_ipsec_timeout }}"

- name: Warn that the tunnels of the new chassis were not tested
  overlay.ovn._plan:
    step: plan.summary.notice
    text: >-
      The encrypted tunnels of {{ inventory_hostname }} were not tested, because Ansible cannot connect to
      {{ __ipsec_senders.results | map(attribute='item') | join(', ') }}. The next run of the playbook overlay.ovn.site repeats the test.
  when: __ipsec_reachable_senders | length == 0
