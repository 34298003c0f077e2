# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# An idle tunnel receives nothing, so all chassis send test packets before any of them reads its packet counters.
- name: Send encrypted test packets to the other chassis
  overlay.ovn.ipsec_info:
    check: probe
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
  register: __ipsec_baseline

# The counters restart when a connection gets new keys. That cannot hide the packets of both rounds.
- name: Record which encrypted test packets arrived and send a second round
  overlay.ovn.ipsec_info:
    check: probe
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    since: "{{ __ipsec_baseline.counters | default(omit) }}"
  register: __ipsec_probe

- name: List the chassis that sent encrypted test packets
  overlay.ovn._plan:
    step: features.ipsec.feature.record_senders
  run_once: true
