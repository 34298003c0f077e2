# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable.
ovn_upgrade_batch_size: 1  # noqa: var-naming[no-role-prefix]
ovn_upgrade_ignore_chassis: []  # noqa: var-naming[no-role-prefix]
ovn_upgrade_procedure: auto  # noqa: var-naming[no-role-prefix]
ovn_upgrade_rollback: false  # noqa: var-naming[no-role-prefix]
ovn_upgrade_stop_after: ""  # noqa: var-naming[no-role-prefix]
ovn_upgrade_take_over: ""  # noqa: var-naming[no-role-prefix]
ovn_upgrade_tasks: ""  # noqa: var-naming[no-role-prefix]
ovn_upgrade_tasks_always: false  # noqa: var-naming[no-role-prefix]
ovn_upgrade_timeout: 120  # noqa: var-naming[no-role-prefix]
