# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Output files are relative to the working directory of ansible-playbook.
__diagnostics_graph: "{{ ['.' | realpath, ovn_graph | default('ovn.html')] | path_join }}"
__diagnostics_support: "{{ ['.' | realpath, ovn_support | default('ovn-support-%Y-%m-%d-%H%M%S.tar.gz' | strftime)] | path_join }}"

__diagnostics_graph_source: "{{ ovn_graph_source | default('databases') }}"
__diagnostics_graph_view: "{{ ovn_graph_view | default('logical') }}"
__diagnostics_graph_format: "{{ __common_graph_formats[__diagnostics_graph | splitext | last] | default('html') }}"
__diagnostics_inventory_graph: >-
  {{ hostvars[inventory_hostname]
     | overlay.ovn.inventory_graph(__common_hosts.chassis, __common_hosts.gateways, __diagnostics_graph_format, __diagnostics_graph_view) }}

# The hosts that contributed nothing to the support bundle.
__diagnostics_silent: >-
  {{ ansible_play_hosts_all
     | difference(hostvars | overlay.ovn.host_values(ansible_play_hosts_all, '__diagnostics_gathered', 'stdout') | list) | sort }}

# The status playbook keeps unreachable hosts in the play, so that it can report them and exit with status 2.
__diagnostics_reachable: >-
  {{ not (__diagnostics_contact.unreachable | default(false) or __diagnostics_health.unreachable | default(false)) }}
__diagnostics_in_service: >-
  {{ inventory_hostname in __common_hosts.chassis
     and __common_host.system_id not in hostvars[__common_hosts.central[0]].__diagnostics_evacuated | default([]) }}
__diagnostics_lost: >-
  {{ ansible_play_hosts_all | difference(ansible_play_hosts)
     + hostvars | overlay.ovn.host_values(__common_hosts.central, '__diagnostics_contact', 'unreachable') | list }}
__diagnostics_failed_pings: "{{ hostvars | overlay.ovn._failed_ping_expectations(__common_hosts.chassis) }}"
