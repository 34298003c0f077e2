# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__chassis_lacking: "{{ __common_looked_for and __common_host.chassis_packages | difference(__common_host.installed) | length > 0 }}"
# That of Open vSwitch goes down with its parts and comes up with them; Debian's ovn-host only starts ovn-controller along.
__chassis_services: >-
  {{ [{'name': __common_host.ovs_service, 'enabled': true},
      {'name': __common_host.controller_services | first, 'enabled': true}, {'name': __common_host.controller_services | last}] }}

# What Open vSwitch and ovn-controller connect with: the files that the inventory names, else those of the role "pki".
__chassis_ssl_files: "{{ ovn_ovs_ssl | default(__chassis_certificates if __common_db.rbac else {}) }}"
__chassis_certificates:
  private_key: "{{ __common_run.pki_dir }}/chassis/current/key.pem"
  certificate: "{{ __common_run.pki_dir }}/chassis/current/cert.pem"
  ca_cert: "{{ __common_run.pki_dir }}/chassis/current/ca.pem"
# A check run makes no certificates: where one is missing, nothing can connect with it.
__chassis_unsigned: "{{ ansible_check_mode and __pki_looked.results | default([]) | rejectattr('usable') | length > 0 }}"

__chassis_settings: "{{ ovn_chassis_settings | default({}, true) }}"
# What the play says of this host counts, too: the variables of all hosts would not have it.
__chassis_encap_ips: >-
  {{ ({inventory_hostname: {
       'ovn_encap_ip': ovn_encap_ip | default(none), 'ansible_host': ansible_host | default(none), 'ansible_facts': ansible_facts,
     } } | overlay.ovn.chassis_identities([inventory_hostname]) | first).encap_ips }}

# The arguments of the chassis module. Without sb_connection, the module only warns if the southbound database does not answer.
__chassis_arguments: >-
  {%- set southbound, ssl = __common_db.southbound, __chassis_ssl_files -%}
  {{ __chassis_settings | combine({
    'ovs_connection': ovn_ovs_connection | default(none),
    'system_id': __common_host.system_id,
    'remote': southbound,
    'encap_type': [ovn_encap_type | default('geneve')] | flatten,
    'encap_ip': __chassis_encap_ips,
    'integration_bridge': ovn_integration_bridge | default('br-int'),
    'datapath_type': __common_host.datapath_type or none,
    'force': ovn_chassis_force | default(none),
    'sb_connection': none if __common_db.missing or __chassis_unsigned else southbound,
    'is_interconn': true if ovn_interconnect_site | default('') | overlay.ovn._is_enabled
                    and inventory_hostname in query('ansible.builtin.vars', '__common_interconnect_gateways')[0] else none,
    'rbac': __common_db.rbac,
    'ca_cert': ssl.ca_cert | default(none),
    'certificate': ssl.certificate | default(none),
    'private_key': ssl.private_key | default(none),
    'verify_host': ovn_verify_host | default(none),
  } | overlay.ovn._without_nulls) }}

# The desired state that the survey role compares. The site playbook skips this role on a host where it matches.
__chassis_checks: >-
  {%- set ovs = {'ovs_connection': ovn_ovs_connection | default(none)} -%}
  {{ ([{'names': __common_host.chassis_packages}] if __common_host.manages_packages else []) | overlay.ovn._checks('packages')
     + ([{'component': 'chassis'}] if __common_host.manages_services else []) | overlay.ovn._checks('host_integration')
     + ([{'units': __chassis_services}] if __common_host.manages_services else []) | overlay.ovn._checks('services')
     + ([{'path': __chassis_certificates.private_key}] if __common_db.rbac and __common_host.service_user != 'root' else [])
       | overlay.ovn._checks('file', owner=__common_host.service_user)
     + [__chassis_ssl_files] | select | overlay.ovn._checks('ovs_ssl', **ovs)
     + [__chassis_arguments] | overlay.ovn._checks('chassis')
     + ovn_ovs_bridges | default([], true) | overlay.ovn._checks('ovs_bridge', **ovs)
     + ovn_ovs_bonds | default([], true) | overlay.ovn._checks('ovs_bond', **ovs)
     + ovn_ovs_patches | default([], true) | overlay.ovn._checks('ovs_patch', **ovs)
     + ovn_ovs_managers | default([], true) | overlay.ovn._checks('ovs_manager', **ovs) }}
