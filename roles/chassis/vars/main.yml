# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__chassis_lacking: "{{ __common_looked_for and __common_chassis_packages | difference(__common_installed) | length > 0 }}"
# That of Open vSwitch goes down with its parts and comes up with them; Debian's ovn-host only starts ovn-controller along.
__chassis_services: >-
  {{ [{'name': __common_ovs_service, 'enabled': true},
      {'name': __common_controller_services | first, 'enabled': true}, {'name': __common_controller_services | last}] }}

# What Open vSwitch and ovn-controller connect with: the files that the inventory names, else those of the role "pki".
__chassis_ssl_files: "{{ ovn_ovs_ssl | default(__chassis_certificates if __common_rbac else {}) }}"
__chassis_certificates:
  private_key: "{{ __common_pki }}/chassis/current/key.pem"
  certificate: "{{ __common_pki }}/chassis/current/cert.pem"
  ca_cert: "{{ __common_pki }}/chassis/current/ca.pem"
# A check run makes no certificates: where one is missing, nothing can connect with it.
__chassis_unsigned: "{{ ansible_check_mode and __pki_looked.results | default([]) | rejectattr('usable') | length > 0 }}"

__chassis_settings: "{{ ovn_chassis_settings | default({}, true) }}"
# What the play says of this host counts, too: the variables of all hosts would not have it.
__chassis_encap_ips: >-
  {{ ({inventory_hostname: {
       'ovn_encap_ip': ovn_encap_ip | default(none), 'ansible_host': ansible_host | default(none), 'ansible_facts': ansible_facts,
     } } | overlay.ovn.chassis_identities([inventory_hostname]) | first).encap_ips }}
