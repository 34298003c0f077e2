# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Detach former gateway hosts from their uplinks
  ansible.builtin.include_tasks: wire.yml
  when:
    - inventory_hostname not in __common_hosts.gateways
    # What a run left behind that was broken off is known to the host alone.
    - __common_host.system_id in __common_gateway_members
      or (__chassis_registered | default({})).uplinks | default([]) | length > 0
  vars:
    ovn_state: absent
    # The networks stay, on others. What such a host is wired to without being in their groups may have another use.
    __uplink_decommissioned: "{{ __common_host.system_id in __common_gateway_members }}"
    __uplink_may_stay: "{{ not __uplink_decommissioned }}"

- name: Detach the gateway from deleted or disabled uplinks
  overlay.ovn.uplink:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    name: "{{ item }}"
    state: absent
    # Networks that a check run only foresees elsewhere are still there; those that it has no parent for stay, on others.
    force: "{{ ansible_check_mode or item not in __common_uplinks_gone + __uplink_pruned }}"
  loop: >-
    {{ __common_input_uplinks | map(attribute='name') | difference(__uplink_wishes | map(attribute='name')) + __uplink_pruned }}
  register: __uplink_left
  when:
    - __uplink_is_gateway or item in __uplink_pruned
    - not __common_host.missing
