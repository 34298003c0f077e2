# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The other files in this directory are links to the variables of the surveyed roles, which define the desired state.

__survey_members: "{{ hostvars | overlay.ovn._central_results(__common_hosts.central, 'cluster_info') }}"
__survey_ca_hosts: "{{ hostvars | overlay.ovn._central_results(__pki_keepers, 'pki_info') }}"
__survey_planning_host: "{{ __common_hosts.central | select('in', ansible_play_hosts) | first | default(ansible_play_hosts[0]) }}"
__survey_control: "{{ hostvars[__survey_planning_host].__survey_control_plane | overlay.ovn._text }}"

# With __survey_control, the fields of Site in plugins/plugin_utils/site_plan.py.
__survey_site:
  tags: "{{ __common_run.tags }}"
  hosts: "{{ ansible_play_hosts }}"
  origin: "{{ ovn_origin | default('inventory', true) }}"
  central: >-
    {{ __common_hosts.central
       if __common_hosts.central | map('extract', hostvars) | map(attribute='ovn_manage_services', default=true)
          | map('overlay.ovn._bool', 'ovn_manage_services') is any
       else [] }}
  chassis: "{{ __common_hosts.chassis }}"
  evacuated: "{{ __common_evacuated_hosts }}"
  northbound_read: "{{ __common_remembered.membership is defined and __network_validated.network_nics is defined }}"
  switches_host: "{{ inventory_hostname }}"
  switches:
    ovn_central_backup_schedule: "{{ ovn_central_backup_schedule | default(none) }}"
    ovn_interconnect_site: "{{ ovn_interconnect_site | default(none) }}"
    ovn_ipsec: "{{ ovn_ipsec | default(none) }}"
    ovn_metrics: "{{ ovn_metrics | default(none) }}"

# The stages that are surveyed on this host.
__survey_stages: "{{ __survey_scope.stages[inventory_hostname] if ovn_state | default('present') == 'present' else [] }}"

__survey_gateways: >-
  {{ hostvars | overlay.ovn._assumed_gateways(
       __common_hosts.gateways | select('in', ansible_play_hosts) if __common_run.tags | intersect(['all', 'uplinks']) else [],
       __common_input_uplinks, __common_membership) }}

# The fields of Networks in plugins/plugin_utils/site_plan.py.
__survey_networks:
  result: "{{ {'plan': __network_validated.plan | default({}), 'orphans': __network_validated.orphans | default([])} }}"
  assumed_gateways: "{{ __survey_gateways }}"
  gateway_hosts: "{{ __common_hosts.gateways }}"
  nics: "{{ __common_assigned.nics }}"
  nic_places: "{{ __common_nic_places }}"
  required: >-
    {{ __common_run.wait in __common_remembered.pending | default([])
       or ansible_check_mode and (__common_rehearsing or ovn_plan_graph is defined) }}
  expectations: "{{ ovn_expectations | default([], true) | length > 0 }}"
  removals: "{{ [__common_gateways_left, __network_unwired, __network_uplinks_gone] is any }}"
