# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The role "network" lets a host join the gateways of an uplink's networks when it finds this result.
- name: Attach or detach the uplinks of the gateway host
  overlay.ovn.uplink:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    name: "{{ item.name }}"
    type: "{{ item.type | default(omit) }}"
    parent: "{{ item.parent | default(omit) }}"
    vlan: "{{ item.vlan | default(omit, true) }}"
    vlan_tagged: "{{ item.vlan_tagged | default(omit, true) }}"
    gvrp: "{{ item.gvrp | default(omit) }}"
    mtu: "{{ item.mtu | default(omit, true) }}"
    bridge: "{{ item.bridge | default(omit) }}"
    managed_bridge: "{{ item.managed_bridge | default(omit) }}"
    datapath_type: "{{ __common_host.datapath_type or omit }}"
    state: "{{ ovn_state | default('present') }}"
    # Networks that a check run only foresees gone are still there; those of a host that is decommissioned stay, on others.
    force: >-
      {{ item.force | default(false) if ovn_state | default('present') == 'present'
         else ansible_check_mode or __uplink_decommissioned | default(false) }}
  loop: "{{ __uplink_wishes }}"
  loop_control:
    label: "{{ item.name }}"
  register: __uplink_wired
  changed_when: __uplink_wired is changed and not __uplink_comparing | default(false)
  failed_when: __uplink_wired is failed and not __uplink_may_stay | default(false)
