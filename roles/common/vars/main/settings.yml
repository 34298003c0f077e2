# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Variables that are read in several places and have no entry in defaults/, which would override the defaults of a wrapper role.
__common_central_group: "{{ ovn_central_group | default('ovn_central') }}"
__common_chassis_group: "{{ ovn_chassis_group | default('ovn_chassis') }}"
__common_central_force: "{{ ovn_central_force | default(false) | overlay.ovn._bool('ovn_central_force') }}"
__common_backup_dir: "{{ ovn_central_backup_dir | default('/var/backups/ovn', true) }}"
__common_datapath_type: "{{ ovn_bridge_datapath_type | default('', true) }}"
__common_uplink_parents: "{{ ovn_uplink_parents | default({}, true) }}"
__common_wait: "{{ ovn_wait | default('sb') }}"

# The spellings of true that Ansible accepts for a boolean option.
__common_true_values: ["true", "t", "yes", "y", "on", "1"]
