# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__upgrade_plan: "{{ hostvars.localhost.__upgrade_planned | overlay.ovn._text }}"
__upgrade_phase: "{{ __upgrade_plan.phases[__upgrade_position] }}"
__upgrade_central: "{{ inventory_hostname in __common_hosts.central }}"
__upgrade_chassis: "{{ inventory_hostname in __common_hosts.chassis }}"
__upgrade_tasks_file: "{{ ovn_upgrade_tasks | expanduser | realpath }}"
__upgrade_has_tasks: "{{ ovn_upgrade_tasks | length > 0 and not ovn_upgrade_rollback | overlay.ovn._bool('ovn_upgrade_rollback') }}"
