# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__central_extra_options: "{{ ovn_central_options | default([]) }}"
__central_extra_sources: "{{ ovn_central_admitted | default([]) }}"
__central_packages: "{{ __common_host.central_packages + (['nftables'] if __central_guarded else []) }}"
__central_address: "{{ __common_db.central.addresses[inventory_hostname] | default('') }}"
__central_listen: "{{ __common_db.central.places[inventory_hostname] | default('') }}"
# A check run cannot start what it has not installed.
__central_pending: "{{ ansible_check_mode and (__common_host.lacks_central or __central_written | default({}) is changed) }}"
# The other central hosts, in an order that stays while hosts come.
__central_others: "{{ __common_hosts.central | difference([inventory_hostname]) | sort }}"
__central_several: "{{ __common_hosts.central | length > 1 }}"
__central_steps: "{{ __central_plan.steps[inventory_hostname] }}"
__central_joins: "{{ __central_steps | selectattr('action', 'equalto', 'join') }}"
# ovn-central groups the others: it starts and stops them, but does not start again one that ended.
__central_services:
  - {name: ovn-central, enabled: true}
  - {name: ovn-ovsdb-server-nb}
  - {name: ovn-ovsdb-server-sb}
  - {name: ovn-northd}
__central_units: {OVN_Northbound: ovn-ovsdb-server-nb, OVN_Southbound: ovn-ovsdb-server-sb, ovn-northd: ovn-northd}
# Where the packages have one unit for all, which knows nothing of daemons that end, the role adds those that Debian has.
__central_adds_units: "{{ ovn_central_units | default(__common_host.distribution.central_units) | overlay.ovn._bool('ovn_central_units') }}"
__central_added_units:
  - {path: ovn-central.service, template: ovn-central.service.j2}
  - {path: ovn-ovsdb-server-nb.service, template: ovn-ovsdb-server.service.j2, database: nb}
  - {path: ovn-ovsdb-server-sb.service, template: ovn-ovsdb-server.service.j2, database: sb}
  - {path: ovn-northd.service.d/overlay-ovn.conf, template: ovn-northd.conf.j2}
__central_options_file: "{{ ovn_central_options_file | default(__common_host.distribution.central_options_file) }}"
__central_options_variable: "{{ ovn_central_options_variable | default(__common_host.distribution.central_options_variable) }}"
__central_northd_file: /etc/ovn/ovn-northd-db-params.conf
__central_restore_marker: /var/lib/ovn/.overlay-ovn-restore
__central_files:
  - "{{ __central_restore_marker }}"
  - /var/lib/ovn/ovnnb_db.db
  - /var/lib/ovn/ovnsb_db.db
  - "{{ __central_options_file }}"
  - "{{ __central_northd_file }}"
  # The host may go on as a chassis, and is to have no more rights than one.
  - "{{ __common_run.pki_dir }}/central"

# One process serves chassis, ovn-northd and the cluster, and takes the same certificates on all its ports.
__central_guarded: >-
  {{ __common_db.tls and __central_several and ovn_central_firewall | default(true) | overlay.ovn._bool('ovn_central_firewall') }}
__central_firewall: /etc/overlay-ovn/central-firewall.nft
__central_firewall_units:
  - /etc/systemd/system/ovn-ovsdb-server-sb.service.d/overlay-ovn-guarded.conf
  - /etc/systemd/system/nftables.service.d/overlay-ovn-central.conf
__central_admitted: >-
  {{ (__common_db.central.addresses.values() | list + __central_plan.sources + __central_extra_sources) | select | unique | sort }}
__central_here: "{{ __central_looked.results | selectattr('item', 'equalto', inventory_hostname) | first }}"
__central_faults: "{{ __central_extra_options | overlay.ovn.central_faults(__central_address, __common_db.tls) }}"
# The databases whose listeners somebody else makes, with nb_connection and sb_connection: nobody can wait for those.
__central_listeners: "{{ ([] if __common_db.tls else __central_extra_options) | overlay.ovn.central_listeners }}"
# A cluster on its way to plain TCP needs the certificates until its last member is there.
__central_certificates: "{{ __common_db.central_files if __common_db.tls or __central_several and __central_here.has_certificate else '' }}"
__central_arguments: >-
  {{ __central_listen | overlay.ovn.central_arguments(
       __central_others | map('extract', __common_db.central.places), __central_certificates, __common_db.tls)
     + __central_extra_options }}
__central_northd_arguments: >
  --ovnnb-db={{ __common_db.central.admin.northbound | join(',') }}
  --ovnsb-db={{ __common_db.central.admin.southbound | join(',') }}

# The arguments of the cluster_info module and of the cluster_plan filter.
__central_info_arguments:
  options_file: "{{ __central_options_file }}"
  rows: "{{ __central_several }}"
  peers: "{{ __common_db.central.addresses.values() | list }}"
__central_plan_arguments: >-
  {{ {
    'addresses': __common_db.central.places, 'running': ansible_play_hosts, 'tls': __common_db.tls,
    'probe': ovn_central_inactivity_probe | default(60000) | int, 'rbac': ovn_rbac | overlay.ovn._bool('ovn_rbac'),
    'keep_transport': ovn_tls | default(none) is none,
  } }}

# The desired state that the survey role compares. The site playbook skips this role if it matches on all central hosts.
__central_checks: >-
  {{ ([{'names': __central_packages}] if __common_host.manages_packages else []) | overlay.ovn._checks('packages')
     + [{'component': 'central'}] | overlay.ovn._checks('host_integration')
     + __central_desired_files | overlay.ovn._checks('file', mode='0644')
     + [{'units': __central_services}] | overlay.ovn._checks('services')
     + __central_desired_ports | overlay.ovn._checks('port', host=__central_address) }}
__central_desired_files: >-
  {%- set templates = [(__central_options_file, 'ovn-central.j2', none)] -%}
  {%- for path in [__central_firewall] + __central_firewall_units if __central_guarded -%}
  {%- set _ = templates.append((path, path | basename ~ '.j2', none)) -%}
  {%- endfor -%}
  {%- for unit in __central_added_units if __central_adds_units -%}
  {%- set _ = templates.append(('/etc/systemd/system/' ~ unit.path, unit.template, unit)) -%}
  {%- endfor -%}
  {%- set files = [{'path': __central_northd_file, 'content': __central_northd_arguments}] -%}
  {%- for path, name, unit in templates -%}
  {%- set content = lookup('ansible.builtin.template', role_path ~ '/../central/templates/' ~ name, template_vars={'item': unit}) -%}
  {%- set _ = files.append({'path': path, 'content': content}) -%}
  {%- endfor -%}
  {{ files }}
__central_desired_ports: >-
  {{ __central_listeners | map('dict2items') | map('selectattr', 'key', 'eq', 'port') | map('list') | map('items2dict') }}
