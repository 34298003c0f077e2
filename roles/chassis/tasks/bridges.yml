# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Configure Open vSwitch bridges  # noqa: args[module]
  overlay.ovn.ovs_bridge:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
  module_defaults:
    overlay.ovn.ovs_bridge: "{{ item | default({}) }}"
  loop: "{{ ovn_ovs_bridges | default([]) }}"
  loop_control:
    label: "{{ item.name }}"
  register: __chassis_bridges

- name: Plan the bonds and patch ports
  overlay.ovn._plan:
    step: plan.chassis.prepare_ports
    bridges: "{{ __chassis_bridges.results }}"
  register: __chassis_ports

- name: Configure Open vSwitch bonds  # noqa: args[module]
  overlay.ovn.ovs_bond:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    require_bridge: true
  module_defaults:
    overlay.ovn.ovs_bond: "{{ item | default({}) }}"
  loop: "{{ __chassis_ports.ovs_bond }}"
  loop_control:
    label: "{{ item.name }}"

- name: Configure Open vSwitch patch ports  # noqa: args[module]
  overlay.ovn.ovs_patch:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    require_bridge: true
  module_defaults:
    overlay.ovn.ovs_patch: "{{ item | default({}) }}"
  loop: "{{ __chassis_ports.ovs_patch }}"
  loop_control:
    label: "{{ item.name }}"

- name: Configure OVSDB manager connections  # noqa: args[module]
  overlay.ovn.ovs_manager:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
  module_defaults:
    overlay.ovn.ovs_manager: "{{ item | default({}) }}"
  loop: "{{ ovn_ovs_managers | default([]) }}"
  loop_control:
    label: "{{ item.target }}"
