# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable. Defaults that several roles share are in the common role.
ovn_lxd_socket: ""  # noqa: var-naming[no-role-prefix]
ovn_lxd_restart: true  # noqa: var-naming[no-role-prefix]
ovn_lxd_force: false  # noqa: var-naming[no-role-prefix]
ovn_lxd_import_dir: lxd-import  # noqa: var-naming[no-role-prefix]
ovn_lxd_import_managed_bridges: false  # noqa: var-naming[no-role-prefix]
