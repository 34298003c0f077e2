# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable. Defaults that several roles share are in the common role.
ovn_central_backup_fetch_dir: ""  # noqa: var-naming[no-role-prefix]
ovn_rbac: true  # noqa: var-naming[no-role-prefix]

# The variables below stay undefined, because the roles or modules distinguish "not set" from a value. Effective defaults:
# ovn_central_backup_keep: 14
# ovn_central_compact: false
# ovn_central_election_timer: 4000
# ovn_restore_convert: false

# The variables below stay undefined, so that the defaults of a wrapper role apply. Effective defaults:
# ovn_central_admitted: []
# ovn_central_confirm: false
# ovn_central_firewall: true
# ovn_central_inactivity_probe: 60000
# ovn_central_options: []
