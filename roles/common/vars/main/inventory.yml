# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What several roles derive from the inventory. Internal: set the variables that meta/argument_specs.yml of each role lists.
__common_central_hosts: "{{ groups[__common_central_group] | default([]) }}"
__common_chassis_hosts: "{{ groups[__common_chassis_group] | default([]) }}"
__common_gateway_hosts: "{{ groups[ovn_gateways_group | default('ovn_gateways')] | default([], true) or __common_chassis_hosts }}"
__common_bgp_hosts: "{{ hostvars | overlay.ovn._bgp_hosts(__common_gateway_hosts) }}"
__common_interconnect_gateways: >-
  {{ groups[ovn_interconnect_gateways_group | default('ovn_interconnect_gateways')] | default([], true) or __common_gateway_hosts }}

# The hosts, and the instances, that a playbook for some of them is run for: a list, or a text with commas or lines.
__common_asked: "{{ ovn_hosts | default([]) | overlay.ovn.names }}"
__common_only: "{{ ovn_only | default([]) | overlay.ovn.names }}"

# A host of this play that has the lists of the inventory.
__common_some_chassis: "{{ ansible_play_hosts_all | select('in', __common_chassis_hosts) | first | default(inventory_hostname) }}"

# The hosts of this play that did not answer, or failed.
__common_lost: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) }}"

# The host that northbound tasks run on. Of several central hosts any will do that answers and has the databases.
__common_working_central: >-
  {{ (hostvars | overlay.ovn.northbound_hosts(__common_central_hosts, __common_lost)).hosts | first }}
__common_northbound_host: "{{ ovn_northbound_host | default(__common_working_central, true) }}"
__common_northbound: "{{ ovn_northbound_connection | default(__common_central.northbound) }}"
__common_southbound: "{{ ovn_southbound_connection | default(__common_central.southbound) }}"

# Graph formats by file extension. Any other extension selects HTML.
__common_graph_formats: {.svg: svg, .md: mermaid, .mmd: mermaid}

# Where the databases of the inventory's central hosts are.
__common_central_addresses: "{{ __common_central.addresses }}"
__common_central: "{{ hostvars | overlay.ovn.central_databases(__common_central_hosts, __common_tls) }}"

# The result of tasks/detect_site.yml; empty until it has run.
__common_site: "{{ hostvars[__common_central_hosts[0]].__common_detected | default({}) if __common_central_hosts else {} }}"
# Whether northbound tasks work without access to the central hosts.
__common_external: "{{ ovn_northbound_host is defined and ovn_northbound_connection is defined }}"
# A new site uses TLS, unless the inventory names TCP endpoints, or its own certificates for external databases.
__common_new_site_tls: >-
  {{ 'tcp:' not in [ovn_northbound_connection | default(''), ovn_southbound_connection | default('')] | string
     and (__common_central_hosts | length > 0 or ovn_ovs_ssl is not defined) }}
__common_become_hint: "Run the playbook with --become (-b), or set ansible_become: true in the inventory. Nothing was changed."

# Whether the databases that this collection sets up speak TLS, and where the role "pki" keeps the files for that.
# Ansible evaluates this dozens of times per task, so the usual case must not refer to other templates.
__common_tls: >-
  {{ ovn_tls | overlay.ovn._bool('ovn_tls') if ovn_tls | default(none) is not none
     else __common_detected_tls if __common_detected_tls is defined else lookup('ansible.builtin.vars', '__common_site_tls') }}
__common_site_tls: "{{ __common_site.tls | default(__common_new_site_tls) }}"
__common_pki: /etc/ovn/pki
# Whether chassis connect with its certificates, and may change what is their own only.
__common_rbac: "{{ __common_tls and 'ssl:' in ovn_southbound_connection | default('ssl:') | string }}"
# Not below /etc/ovn: ovn-ctl gives all of that to the user of the daemons.
__common_authorities: "{{ ovn_pki_folder | default('/etc/overlay-ovn/authorities') }}"
# The hosts that the playbook site gives certificates.
__common_client_hosts: "{{ groups[ovn_clients_group | default('ovn_clients')] | default([]) }}"
__common_dns_hosts: "{{ groups[ovn_dns_group | default('ovn_dns')] | default([]) }}"
__common_certified: "{{ (__common_central_hosts + __common_chassis_hosts + __common_client_hosts) | unique }}"
# The environment of northbound tasks: what they show who they are with, on the host that they run on.
__common_credentials: >-
  {{ {
    'OVN_CA_CERT': ovn_ca_cert | default(__common_client_files and __common_client_files ~ 'authority.pem'),
    'OVN_CERTIFICATE': ovn_certificate | default(__common_client_files and __common_client_files ~ 'cert.pem'),
    'OVN_PRIVATE_KEY': ovn_private_key | default(__common_client_files and __common_client_files ~ 'key.pem'),
    'OVN_VERIFY_HOST': (ovn_verify_host | default(true) | string | lower) if ovn_verify_host is defined else '',
  } | dict2items | selectattr('value') | items2dict }}
__common_central_files: "{{ __common_pki }}/central/current/"
__common_admin_credentials:
  OVN_CA_CERT: "{{ __common_central_files }}authority.pem"
  OVN_CERTIFICATE: "{{ __common_central_files }}cert.pem"
  OVN_PRIVATE_KEY: "{{ __common_central_files }}key.pem"
# On the controller, credentials of AWX come first.
__common_client_files: >-
  {{ __common_central_files if __common_tls and 'ssl:' in ovn_northbound_connection | default('ssl:') | string
     and not (ovn_northbound_host | default('') == 'localhost' and lookup('ansible.builtin.env', 'OVN_CA_CERT')) else '' }}

# A check run cannot look into what is not installed yet, and there is nothing to take away where nothing was installed.
__common_bare: "{{ ansible_check_mode or ovn_state | default('present') == 'absent' }}"
# Each host asks these often. Jinja works out all variables that a template names before it begins, and a lookup only if it gets there.
__common_host_missing: "{{ __common_bare and lookup('ansible.builtin.vars', '__common_host_lacks') }}"
__common_northbound_missing: "{{ __common_bare and lookup('ansible.builtin.vars', '__common_northbound_lacks') }}"
__common_host_lacks: "{{ __common_chassis_lacks or ansible_check_mode and __common_libraries_lack }}"
__common_northbound_lacks: "{{ (hostvars | overlay.ovn.northbound_hosts(__common_central_hosts, __common_lost)).missing }}"

# The networks whose rows have names of their own.
__common_base_names: >-
  {{ __common_input_networks | selectattr('base_name', 'defined') | list
     + __common_input_networks | selectattr('renamed_from', 'defined') | list }}

# What this host is called as a chassis.
__common_system_id: "{{ ovn_system_id | default(inventory_hostname) | string }}"
# What the chassis of the inventory are called, by host.
__common_system_ids: "{{ hostvars | overlay.ovn.system_ids(__common_chassis_hosts) }}"

# Who each chassis of the inventory is. Facts are not needed: a host whose address is not known yet has no encap_ips here.
__common_identities: "{{ hostvars | overlay.ovn.chassis_identities(__common_chassis_hosts, ansible_play_hosts) }}"

# The uplinks as the networks know them, and the names of those that go.
__common_uplinks: "{{ __common_input_uplinks | overlay.ovn.without_key('state') }}"
__common_uplinks_gone: >-
  {{ __common_input_uplinks | selectattr('state', 'defined') | selectattr('state', 'eq', 'absent') | map(attribute='name') }}

# The chassis of the inventory that the networks have as gateways, though their hosts are none any more.
__common_gateways_left: >-
  {{ (hostvars | overlay.ovn.system_ids(__common_chassis_hosts | difference(__common_gateway_hosts)
       | select('in', ansible_play_hosts_all))).values() | select('in', __common_gateway_members) }}

# The tags that choose parts of this run: none does beside one that selects them all.
__common_run_tags: "{{ ['all'] if ansible_run_tags | intersect(['all', 'tagged']) else ansible_run_tags | list }}"
# Whether this run gives instances their NICs. With the networks alone, none leaves its network for another one: it would have neither.
__common_nics_come: "{{ 'nics' in __common_run_tags or 'networks' not in __common_run_tags }}"
# The chassis that ports ask for by now, by port.
__common_nic_places: "{{ __common_remembered | default({}) | overlay.ovn.nic_places(__common_input_networks) }}"

# The hosts whose NICs get ports.
__common_nic_hosts: "{{ ansible_play_hosts }}"
# The hosts that let go of what is marked absent: those of this run, and those that are no chassis of the inventory any more.
__common_nic_leavers: >-
  {{ ansible_play_hosts + __common_input_instances | map(attribute='host') | unique | difference(__common_chassis_hosts) }}
# The NICs as the module networks takes them.
__common_nic_entries: >-
  {{ __common_assigned.nics
     | overlay.ovn.nic_ports(__common_nic_places, __common_nic_hosts, __common_nic_leavers, ovn_state | default('present') == 'absent') }}

# Whether the way back of a change is kept, and who makes it, for those who want to take it back.
__common_backup: >-
  {{ ovn_undo_history | default(ovn_backup) | default(ovn_northbound_host is not defined) | overlay.ovn._bool('ovn_undo_history') }}
__common_undo_dir: "{{ ovn_undo_dir | default(ovn_backup_dir) | default('/var/lib/overlay-ovn/backups') }}"
__common_undo_keep: "{{ ovn_undo_keep | default(ovn_backup_keep) | default(50) }}"
__common_who: >-
  {{ 'by ' ~ (awx_user_name | default(lookup('ansible.builtin.env', 'USER', default='an unknown user')))
     ~ (', job ' ~ awx_job_id if awx_job_id is defined else '') }}

__common_rehearsing: >-
  {{ ovn_expectations | default([], true) | length > 0 and ovn_state | default('present') == 'present'
     and ovn_simulate | default(ovn_rehearse) | default('warn') != 'never' }}
__common_rehearsal_required: "{{ __common_rehearsing and ovn_simulate | default(ovn_rehearse) | default('warn') == 'required' }}"
# Whether the task that writes has to see to it, as nobody has before.
__common_rehearsal_owed: "{{ __common_rehearsal_required and not __network_was_rehearsed | default(false) }}"
