# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__pki_host: "{{ ovn_pki_host | default(__common_first_central) }}"
__pki_authorities: [central, chassis]
# Who the host is towards others, each with the authorities whose hosts it lets in, or connects to.
__pki_central:
  name: central
  common_name: "{{ inventory_hostname }}"
  names: "{{ [__common_central_addresses[inventory_hostname] | default(''), inventory_hostname] | select | unique }}"
  trusts: [central, chassis]
__pki_chassis:
  name: chassis
  common_name: "{{ __common_system_id }}"
  names: []
  trusts: [central]
# They read the networks from the northbound database, which knows no difference between those that it lets in.
__pki_name_servers: "{{ groups[ovn_dns_group | default('ovn_dns')] | default([]) }}"
__pki_identities: >-
  {{ ([__pki_central] if inventory_hostname in __common_central_hosts + [__common_northbound_host] + __pki_name_servers else [])
     + ([__pki_chassis] if inventory_hostname in __common_chassis_hosts else []) }}
__pki_certificates: "{{ dict(__pki_authorities | zip(__pki_made.results | map(attribute='certificate'))) }}"
# What all hosts of this run ask for, by authority.
__pki_asked_by_all: >-
  {{ ansible_play_hosts | map('extract', hostvars, ['__pki_asked', 'results']) | flatten
     | rejectattr('skipped', 'defined') | selectattr('request') }}
