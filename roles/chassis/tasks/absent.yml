# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check which OVN packages are installed
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: package_facts

- name: Report that ovn-controller is left running because service management is disabled
  overlay.ovn._plan:
    step: plan.summary.notice
    text: ovn_manage_services is false, so ovn-controller on {{ inventory_hostname }} keeps running with its settings until you stop it.
  when: not __common_host.manages_services

- name: Remove the chassis from the OVN deployment
  when: __common_host.manages_services and not __common_host.lacks_chassis
  block:
    # Ended in order, ovn-controller removes its chassis from the southbound database and its flows from the host.
    - name: Stop ovn-controller
      ansible.builtin.import_role:
        name: overlay.ovn.common
        tasks_from: stop_controller

    - name: Remove the OVN chassis settings from the local Open vSwitch database
      overlay.ovn.chassis:
        ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
        bridge_mappings: "{{ ovn_chassis_settings.bridge_mappings | default(omit) }}"
        chassis_mac_mappings: "{{ ovn_chassis_settings.chassis_mac_mappings | default(omit) }}"
        cms_options: "{{ ovn_chassis_settings.cms_options | default(omit) }}"
        dynamic_routing_port_mapping: "{{ ovn_chassis_settings.dynamic_routing_port_mapping | default(omit) }}"
        external_ids: "{{ ovn_chassis_settings.external_ids | default(omit) }}"
        # It takes its own rows out of the southbound database, with its own certificate.
        ca_cert: "{{ __chassis_settings.ssl.ca_cert | default(omit) }}"
        certificate: "{{ __chassis_settings.ssl.certificate | default(omit) }}"
        private_key: "{{ __chassis_settings.ssl.private_key | default(omit) }}"
        verify_host: "{{ ovn_verify_host | default(omit) }}"
        state: absent

    - name: Delete Open vSwitch patch ports
      overlay.ovn.ovs_patch:
        ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
        name: "{{ item.name }}"
        bridge: "{{ item.bridge }}"
        peer: "{{ item.peer }}"
        peer_bridge: "{{ item.peer_bridge }}"
        state: absent
      loop: "{{ ovn_ovs_patches | default([]) }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Delete Open vSwitch bonds
      overlay.ovn.ovs_bond:
        ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
        name: "{{ item.name }}"
        bridge: "{{ item.bridge | default(omit) }}"
        state: absent
      loop: "{{ ovn_ovs_bonds | default([]) }}"
      loop_control:
        label: "{{ item.name }}"

    - name: Delete OVSDB manager connections
      overlay.ovn.ovs_manager:
        ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
        target: "{{ item.target }}"
        state: absent
      loop: "{{ ovn_ovs_managers | default([]) }}"
      loop_control:
        label: "{{ item.target }}"

    - name: Remove the Open vSwitch TLS configuration
      overlay.ovn.ovs_ssl:
        ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
        state: absent
      when: __chassis_settings.ssl | length > 0

- name: Delete the chassis private key and certificate
  overlay.ovn._builtin:
    module: file
    args:
      path: "{{ __common_run.pki_dir }}/chassis"
      state: absent
  when: __common_db.rbac and __common_host.manages_services

- name: Delete the needrestart exemption and other leftovers of the chassis
  overlay.ovn.host_integration:
    component: chassis
    state: absent
  when: __common_host.manages_services
