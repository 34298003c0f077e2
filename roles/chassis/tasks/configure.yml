# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Start Open vSwitch and ovn-controller
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: services
  vars:
    common_services: "{{ __chassis_services }}"
  when: __common_manages_services

# Certificates come before the packages that make this user. Later keys get the owner of the one before.
- name: Let ovn-controller read its key
  ansible.builtin.file:
    path: "{{ __chassis_certificates.private_key }}"
    owner: "{{ __common_service_user }}"
  when: __common_service_user != 'root' and __common_rbac and not __chassis_unsigned

- name: Name the files of TLS connections
  overlay.ovn.ovs_ssl:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    private_key: "{{ __chassis_ssl_files.private_key | default(omit) }}"
    certificate: "{{ __chassis_ssl_files.certificate | default(omit) }}"
    ca_cert: "{{ __chassis_ssl_files.ca_cert | default(omit) }}"
    bootstrap_ca_cert: "{{ __chassis_ssl_files.bootstrap_ca_cert | default(omit) }}"
    external_ids: "{{ __chassis_ssl_files.external_ids | default(omit) }}"
  when:
    - __chassis_ssl_files | length > 0
    - not __chassis_unsigned
  register: __chassis_ssl

# Where the databases were not named, the module warns of one that does not answer, and goes on.
- name: Register the chassis in the southbound database
  overlay.ovn.chassis:
    ovs_connection: "{{ ovn_ovs_connection | default(omit) }}"
    system_id: "{{ __common_system_id }}"
    remote: "{{ __common_southbound }}"
    encap_type: "{{ [ovn_encap_type | default('geneve')] | flatten }}"
    encap_ip: "{{ __chassis_encap_ips }}"
    integration_bridge: "{{ ovn_integration_bridge | default('br-int') }}"
    datapath_type: "{{ ovn_bridge_datapath_type | default('', true) or omit }}"
    remote_probe_interval: "{{ __chassis_settings.remote_probe_interval | default(omit) }}"
    openflow_probe_interval: "{{ __chassis_settings.openflow_probe_interval | default(omit) }}"
    monitor_all: "{{ __chassis_settings.monitor_all | default(omit) }}"
    match_northd_version: "{{ __chassis_settings.match_northd_version | default(omit) }}"
    bridge_remote: "{{ __chassis_settings.bridge_remote | default(omit) }}"
    bridge_remote_probe_interval: "{{ __chassis_settings.bridge_remote_probe_interval | default(omit) }}"
    encap_ip_default: "{{ __chassis_settings.encap_ip_default | default(omit) }}"
    encap_csum: "{{ __chassis_settings.encap_csum | default(omit) }}"
    encap_tos: "{{ __chassis_settings.encap_tos | default(omit) }}"
    encap_df_default: "{{ __chassis_settings.encap_df_default | default(omit) }}"
    set_local_ip: "{{ __chassis_settings.set_local_ip | default(omit) }}"
    enable_flow_based_tunnels: "{{ __chassis_settings.enable_flow_based_tunnels | default(omit) }}"
    transport_zones: "{{ __chassis_settings.transport_zones | default(omit) }}"
    is_interconn: "{{ __chassis_settings.is_interconn | default(omit) }}"
    bridge_mappings: "{{ __chassis_settings.bridge_mappings | default(omit) }}"
    chassis_mac_mappings: "{{ __chassis_settings.chassis_mac_mappings | default(omit) }}"
    cms_options: "{{ __chassis_settings.cms_options | default(omit) }}"
    enable_lflow_cache: "{{ __chassis_settings.enable_lflow_cache | default(omit) }}"
    limit_lflow_cache: "{{ __chassis_settings.limit_lflow_cache | default(omit) }}"
    memlimit_lflow_cache_kb: "{{ __chassis_settings.memlimit_lflow_cache_kb | default(omit) }}"
    trim_limit_lflow_cache: "{{ __chassis_settings.trim_limit_lflow_cache | default(omit) }}"
    trim_wmark_perc_lflow_cache: "{{ __chassis_settings.trim_wmark_perc_lflow_cache | default(omit) }}"
    trim_timeout_ms: "{{ __chassis_settings.trim_timeout_ms | default(omit) }}"
    ofctrl_wait_before_clear: "{{ __chassis_settings.ofctrl_wait_before_clear | default(omit) }}"
    garp_max_timeout_sec: "{{ __chassis_settings.garp_max_timeout_sec | default(omit) }}"
    arp_nd_max_timeout_sec: "{{ __chassis_settings.arp_nd_max_timeout_sec | default(omit) }}"
    ct_zone_range: "{{ __chassis_settings.ct_zone_range | default(omit) }}"
    dynamic_routing_port_mapping: "{{ __chassis_settings.dynamic_routing_port_mapping | default(omit) }}"
    cleanup_on_exit: "{{ __chassis_settings.cleanup_on_exit | default(omit) }}"
    evpn_vxlan_ports: "{{ __chassis_settings.evpn_vxlan_ports | default(omit) }}"
    evpn_local_ip: "{{ __chassis_settings.evpn_local_ip | default(omit) }}"
    hw_offload: "{{ __chassis_settings.hw_offload | default(omit) }}"
    vlan_limit: "{{ __chassis_settings.vlan_limit | default(omit) }}"
    external_ids: "{{ __chassis_settings.external_ids | default(omit) }}"
    other_config: "{{ __chassis_settings.other_config | default(omit) }}"
    replace: "{{ __chassis_settings.replace | default(omit) }}"
    force: "{{ ovn_chassis_force | default(omit) }}"
    sb_connection: "{{ omit if __common_northbound_missing or __chassis_unsigned else __common_southbound }}"
    rbac: "{{ __common_rbac }}"
    wait: true
    wait_timeout: "{{ ovn_wait_timeout | default(omit) }}"
    ca_cert: "{{ __chassis_ssl_files.ca_cert | default(omit) }}"
    certificate: "{{ __chassis_ssl_files.certificate | default(omit) }}"
    private_key: "{{ __chassis_ssl_files.private_key | default(omit) }}"
    verify_host: "{{ ovn_verify_host | default(omit) }}"
    # The role "instance_nic" looks in check mode whether its bridge is among them.
    report_rows: 100
  register: __chassis_registered

- name: Remove what keeps it from that
  ansible.builtin.include_tasks: stale.yml
  when: __chassis_registered.stale | length > 0

- name: Make bridges, bonds, patches and managers
  ansible.builtin.include_tasks: bridges.yml
  when: (ovn_ovs_bridges | default([]) + ovn_ovs_bonds | default([]) + ovn_ovs_patches | default([]) + ovn_ovs_managers | default([])) != []
