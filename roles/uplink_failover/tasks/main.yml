# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  when: __common_play is not defined

- name: Configure the uplink failover services
  overlay.ovn._uplink_failover:
    gateway: "{{ __uplink_failover_options.gateway and ovn_state | default('present') == 'present' }}"
    central: "{{ __uplink_failover_options.central and ovn_state | default('present') == 'present' }}"
    hold_time: "{{ __uplink_failover_options.hold_time }}"
    optional: "{{ __uplink_failover_options.optional | default(omit) }}"
    upstream_routers: "{{ __uplink_failover_options.upstream_routers | default(omit) }}"
    ovs_connection: "{{ __uplink_failover_options.ovs_connection | default(omit) }}"
    nb_connection: "{{ __uplink_failover_options.nb_connection | default(omit) }}"
    sb_connection: "{{ __uplink_failover_options.sb_connection | default(omit) }}"
    ca_cert: "{{ __uplink_failover_options.ca_cert | default(omit) }}"
    certificate: "{{ __uplink_failover_options.certificate | default(omit) }}"
    private_key: "{{ __uplink_failover_options.private_key | default(omit) }}"
