# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# What belongs to this host, from what was computed for all (roles/common/tasks/assigned.yml).
__instance_nic_half: "{{ __common_assigned.hosts[inventory_hostname] | default({'own': [], 'absent': []}) }}"

# The NICs that are pruned from this host, as input of the nics module.
__instance_nic_pruned: >-
  {%- set nics = [] -%}
  {%- for nic in __network_pruned_nics | default([]) if nic.chassis == __common_host.system_id -%}
  {%- set _ = nics.append({'iface_id': nic.lsp, 'state': 'absent'}) -%}
  {%- endfor -%}
  {{ nics }}
# In check mode pruned NICs still exist, so the task that attaches their replacements must plan their deletion.
__instance_nic_prune_late: "{{ ansible_check_mode and __common_assigned.present }}"
__instance_nic_absent: "{{ __instance_nic_half.absent + ([] if __instance_nic_prune_late else __instance_nic_pruned) }}"

__instance_nic_by_network: "{{ (__network_made | default({})).network_nics is defined }}"
# The ports as they were made in this run, here or by the role network; by name.
__instance_nic_ports: "{{ __network_made.network_nics | default(__instance_nic_made.network_nics | default([])) }}"

# What this host is to have, and what is in the way of that, as the module nics takes it. A host that has nothing shall be asked all
# the same, as something may have been left there.
__instance_nic_whole: "{{ __instance_nic_wanted[inventory_hostname] | default({'here': [], 'going': []}) }}"
__instance_nic_here: "{{ __instance_nic_whole.here }}"

# What this host could not attach.
__instance_nic_left_out: "{{ (__instance_nic_attached | default({})).left_out | default([]) }}"
# What is to be elsewhere, and an instance that runs on this host still uses.
__instance_nic_busy: "{{ __instance_nic_settled.busy[inventory_hostname] | default([]) }}"
# What was here and is elsewhere now.
__instance_nic_moved: "{{ __instance_nic_settled.hosts[inventory_hostname] | default([]) }}"
# What was attached, to be waited for. A check run has only foreseen it, and what an old host still has comes later.
__instance_nic_served: >-
  {{ [] if ansible_check_mode else
     __instance_nic_here | rejectattr('iface_id', 'in', __instance_nic_left_out | map(attribute='iface_id'))
                         | rejectattr('iface_id', 'in', __instance_nic_settled.busy.values() | flatten) }}
# What was up and was not touched is up, and need not be waited for.
__instance_nic_may_be_down: >-
  {{ __instance_nic_attached | default({}) is changed or (__instance_nic_attached | default({})).down | default([]) | length > 0 }}
__instance_nic_awaited: "{{ __common_run.wait != 'none' and __instance_nic_served | length > 0 }}"

# Whether a check run has only foreseen the bridge that NICs are attached to.
__instance_nic_bridge_coming: >-
  {{ ansible_check_mode and (__chassis_registered | default({})).diff | default([])
     | selectattr('after_header', 'equalto', 'Bridge ' ~ ovn_integration_bridge | default('br-int'))
     | selectattr('before', 'equalto', {}) | length > 0 }}
__instance_nic_missing: >-
  {{ 'The northbound database is not set up yet' if __common_db.missing
  else inventory_hostname ~ ' has no integration bridge yet' if __instance_nic_bridge_coming
  else 'Open vSwitch is not installed on ' ~ inventory_hostname ~ ' yet' }}

# The desired state that the survey role compares. The site playbook attaches no NICs on a host where it matches.
__instance_nic_checks: >-
  {{ (([{'nics': __instance_nic_half.absent}] if __instance_nic_half.absent else [])
      + ([{'nics': __instance_nic_here, 'integration_bridge': ovn_integration_bridge | default(none), 'partial': true}]
         if __common_assigned.present else []))
     | overlay.ovn._checks('nics', ovs_connection=ovn_ovs_connection | default(none)) }}
