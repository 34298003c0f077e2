# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__interconnect_site: >-
  {{ ovn_interconnect_site | default('') | string if ovn_interconnect_site | default('') | overlay.ovn._is_enabled else '' }}
__interconnect_hosts: "{{ groups[ovn_interconnect_group | default('ovn_interconnect')] | default([]) }}"
__interconnect_reachable: "{{ __interconnect_databases.results | selectattr('databases', 'defined') }}"
__interconnect_missed: "{{ __interconnect_databases.results | rejectattr('databases', 'defined') | map(attribute='item') | list }}"
__interconnect_folder: /etc/overlay-ovn/interconnect
__interconnect_leaving: false
__interconnect_credentials: "{{ __common_db.admin_credentials if __common_db.tls else {} }}"
__interconnect_external: ["{{ ovn_interconnect_northbound_connection }}", "{{ ovn_interconnect_southbound_connection }}"]
__interconnect_endpoints: "{{ __interconnect_plan.endpoints | default([]) if __interconnect_hosts else __interconnect_external }}"
# Check mode has not created the databases or installed the CA certificates, so clients may be unable to connect.
__interconnect_pending: >-
  {{ ansible_check_mode and (__common_db.missing or __interconnect_servers | default({}) is changed
                             or hostvars[__common_db.central_host].__interconnect_daemon | default({}) is changed) }}

# The arguments of the filters _interconnect_errors and _interconnect_plan.
__interconnect_settings:
  site: "{{ __interconnect_site }}"
  peers: "{{ ovn_interconnect_peers | default([], true) }}"
  connections: "{{ __interconnect_external }}"
  ca_cert: "{{ ovn_interconnect_ca_cert }}"
  other_sites: "{{ ovn_interconnect_trusted_sites }}"
  tls: "{{ __common_db.tls }}"
  ipsec: "{{ ovn_ipsec | default(false, true) | overlay.ovn._bool('ovn_ipsec') }}"
  manages_services: "{{ __common_host.manages_services }}"
  central: "{{ __common_hosts.central }}"
  chassis: "{{ __common_system_ids }}"
  gateways: "{{ __common_interconnect_gateways }}"
  networks: "{{ __common_input_networks }}"
  uplinks: "{{ __common_input_uplinks }}"
  instances: "{{ __common_input_instances }}"
  force: "{{ ovn_interconnect_force | overlay.ovn._bool('ovn_interconnect_force') }}"
  existing_networks: "{{ __common_remembered.document.networks | default([]) | map(attribute='name') }}"
  local_peers: "{{ ovn_network_peers | default([]) | overlay.ovn._resource_list('ovn_network_peers') }}"
__interconnect_request:
  site: "{{ '' if __interconnect_leaving else __interconnect_site }}"
  ca_certs: "{{ __interconnect_pki.trusted.central }}"
  retired: "{{ __interconnect_pki.retired }}"
  other_sites: "{{ ovn_interconnect_trusted_sites }}"
  renew: "{{ __interconnect_renew | default(false) }}"
  convert: "{{ __interconnect_convert | default(false) }}"
  force: "{{ ovn_interconnect_force | overlay.ovn._bool('ovn_interconnect_force') }}"
