# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__central_packages: [ovn-central, python3-ovsdbapp]
__central_address: "{{ __common_central_addresses[inventory_hostname] | default('') }}"
__central_listen: "{{ __common_central.places[inventory_hostname] | default('') }}"
__central_pending: "{{ ansible_check_mode and 'ovn-central' not in ansible_facts['packages'] | default([]) }}"
# The other central hosts, in an order that stays while hosts come.
__central_others: "{{ __common_central_hosts | difference([inventory_hostname]) | sort }}"
__central_several: "{{ __common_central_hosts | length > 1 }}"
__central_steps: "{{ __central_plan.steps[inventory_hostname] }}"
__central_joins: "{{ __central_steps | selectattr('action', 'equalto', 'join') }}"
# ovn-central groups the others: it starts and stops them, but does not start again one that ended.
__central_services:
  - {name: ovn-central, enabled: true}
  - {name: ovn-ovsdb-server-nb}
  - {name: ovn-ovsdb-server-sb}
  - {name: ovn-northd}
__central_units: {OVN_Northbound: ovn-ovsdb-server-nb, OVN_Southbound: ovn-ovsdb-server-sb, ovn-northd: ovn-northd}
__central_northd_file: /etc/ovn/ovn-northd-db-params.conf
__central_files: [/var/lib/ovn/ovnnb_db.db, /var/lib/ovn/ovnsb_db.db, /etc/default/ovn-central, "{{ __central_northd_file }}"]
__central_faults: "{{ ovn_central_options | default([]) | overlay.ovn.central_faults(__central_address) }}"
# The databases whose listeners somebody else makes, with nb_connection and sb_connection: nobody can wait for those.
__central_listeners: "{{ ovn_central_options | default([]) | overlay.ovn.central_listeners }}"
__central_arguments: >-
  {{ __central_listen | overlay.ovn.central_arguments(__central_others | map('extract', __common_central.places), __common_central_files)
     + ovn_central_options | default([]) }}
