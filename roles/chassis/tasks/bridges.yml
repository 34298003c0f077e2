# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure Open vSwitch bridges
  overlay.ovn.ovs_bridge:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    name: "{{ item.name }}"
    datapath_type: "{{ item.datapath_type | default(omit) }}"
    fail_mode: "{{ item.fail_mode | default(omit) }}"
    mcast_snooping_enable: "{{ item.mcast_snooping_enable | default(omit) }}"
    stp_enable: "{{ item.stp_enable | default(omit) }}"
    rstp_enable: "{{ item.rstp_enable | default(omit) }}"
    protocols: "{{ item.protocols | default(omit) }}"
    unset: "{{ item.unset | default(omit) }}"
    other_config: "{{ item.other_config | default(omit) }}"
    external_ids: "{{ item.external_ids | default(omit) }}"
    state: "{{ item.state | default(omit) }}"
  loop: "{{ ovn_ovs_bridges | default([]) }}"
  loop_control:
    label: "{{ item.name }}"
  register: __chassis_bridges

- name: Plan the bonds and patch ports
  overlay.ovn._plan:
    step: plan.chassis.prepare_ports
    bridges: "{{ __chassis_bridges.results }}"
  register: __chassis_ports

- name: Configure Open vSwitch bonds
  overlay.ovn.ovs_bond:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    name: "{{ item.name }}"
    bridge: "{{ item.bridge | default(omit) }}"
    require_bridge: true
    interfaces: "{{ item.interfaces | default(omit) }}"
    interface_type: "{{ item.interface_type | default(omit) }}"
    interface_options: "{{ item.interface_options | default(omit) }}"
    unset: "{{ item.unset | default(omit) }}"
    mtu_request: "{{ item.mtu_request | default(omit) }}"
    bond_mode: "{{ item.bond_mode | default(omit) }}"
    lacp: "{{ item.lacp | default(omit) }}"
    bond_updelay: "{{ item.bond_updelay | default(omit) }}"
    bond_downdelay: "{{ item.bond_downdelay | default(omit) }}"
    tag: "{{ item.tag | default(omit) }}"
    trunks: "{{ item.trunks | default(omit) }}"
    vlan_mode: "{{ item.vlan_mode | default(omit) }}"
    other_config: "{{ item.other_config | default(omit) }}"
    external_ids: "{{ item.external_ids | default(omit) }}"
    state: "{{ item.state | default(omit) }}"
  loop: "{{ __chassis_ports.ovs_bond }}"
  loop_control:
    label: "{{ item.name }}"

- name: Configure Open vSwitch patch ports
  overlay.ovn.ovs_patch:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    name: "{{ item.name }}"
    bridge: "{{ item.bridge }}"
    peer: "{{ item.peer }}"
    peer_bridge: "{{ item.peer_bridge }}"
    require_bridge: true
    state: "{{ item.state | default(omit) }}"
  loop: "{{ __chassis_ports.ovs_patch }}"
  loop_control:
    label: "{{ item.name }}"

- name: Configure OVSDB manager connections
  overlay.ovn.ovs_manager:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    target: "{{ item.target }}"
    connection_mode: "{{ item.connection_mode | default(omit) }}"
    inactivity_probe: "{{ item.inactivity_probe | default(omit) }}"
    max_backoff: "{{ item.max_backoff | default(omit) }}"
    other_config: "{{ item.other_config | default(omit) }}"
    external_ids: "{{ item.external_ids | default(omit) }}"
    state: "{{ item.state | default(omit) }}"
  loop: "{{ ovn_ovs_managers | default([]) }}"
  loop_control:
    label: "{{ item.target }}"
