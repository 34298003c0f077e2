# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__pki_authorities: [central, chassis]
# Who may have the authorities.
__pki_keepers: "{{ (__common_hosts.central + [ovn_pki_host | default('')]) | select | unique }}"
__pki_missed: "{{ __common_hosts.certified | difference(ansible_play_hosts) | sort }}"

# Who the host is towards others, each with the authorities whose hosts it lets in, or connects to.
__pki_central:
  name: central
  common_name: "{{ inventory_hostname[:64] }}"
  names: >-
    {{ ([__common_db.central.addresses[inventory_hostname] | default(''), inventory_hostname] + ovn_pki_names | default([]))
       | select | unique }}
  trusts: [central, chassis]
__pki_chassis:
  name: chassis
  common_name: "{{ __common_host.system_id }}"
  names: []
  trusts: [central]
# ovs-monitor-ipsec needs an RSA key, the chassis name as a subjectAltName, and a second field in the subject.
__pki_ipsec:
  name: ipsec
  issuer: chassis
  common_name: "{{ __common_host.system_id }}"
  names: ["{{ __common_host.system_id }}"]
  unit: ipsec
  key_type: rsa
  trusts: [chassis]
# The northbound database knows no difference between those that it lets in. Name servers read the networks there.
__pki_northbound: >-
  {{ __common_hosts.central + __common_hosts.clients + [ovn_northbound_host | default('')]
     + __common_hosts.dns + groups[ovn_lxd_group] | default([]) }}
__pki_identities: >-
  {{ ([__pki_central] if inventory_hostname in __pki_northbound else [])
     + ([__pki_chassis] + (query('ansible.builtin.vars', '__pki_ipsec') if __common_uses_ipsec else [])
        if inventory_hostname in __common_hosts.chassis else []) }}

# What all hosts of this run ask for.
__pki_requests: "{{ hostvars | overlay.ovn.host_values(ansible_play_hosts, '__pki_looked', 'results') | overlay.ovn.pki_requests }}"

__pki_plan_arguments: "{{ [__common_hosts.central, ovn_pki_host | default(''), __pki_missed, __common_run.central_force] }}"

# The arguments of pki_certificate for each identity of this host. Without a CA host, a certificate is used until it expires.
__pki_certificates: >-
  {%- set trusted = pki_trusted | default(__pki_plan.trusted) -%}
  {%- set certificates = {} -%}
  {%- for identity in __pki_identities -%}
  {%- set _ = certificates.update({identity.name: {
        'folder': __common_run.pki_dir ~ '/' ~ identity.name, 'common_name': identity.common_name, 'names': identity.names,
        'authority': trusted[identity.issuer | default(identity.name)], 'key_type': identity.key_type | default(none),
        'ca_certs': identity.trusts | map('extract', trusted) | list,
        'certificate_file': ovn_pki_files[identity.name].certificate | default(none),
        'private_key_file': ovn_pki_files[identity.name].private_key | default(none),
        'renew_days': none if __pki_plan.keeper else 0,
      } | overlay.ovn._without_nulls}) -%}
  {%- endfor -%}
  {{ certificates }}

# The desired state that the survey role compares. The site playbook skips this role if it matches on all hosts.
__pki_checks: "{{ __pki_certificates.values() | overlay.ovn._checks('pki_certificate') }}"
