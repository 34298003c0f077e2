# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_from: ""  # noqa: var-naming[no-role-prefix]
ovn_to: ""  # noqa: var-naming[no-role-prefix]
ovn_graph: ovn.html  # noqa: var-naming[no-role-prefix]
ovn_graph_source: databases  # noqa: var-naming[no-role-prefix]
ovn_graph_view: logical  # noqa: var-naming[no-role-prefix]
ovn_status_backup_max_age: 0  # noqa: var-naming[no-role-prefix]
ovn_status_ignore: ""  # noqa: var-naming[no-role-prefix]
ovn_status_json: ""  # noqa: var-naming[no-role-prefix]
ovn_status_wait: 10  # noqa: var-naming[no-role-prefix]
ovn_status_outside: ""  # noqa: var-naming[no-role-prefix]
ovn_support: "{{ 'ovn-support-%Y-%m-%d-%H%M%S.tar.gz' | strftime }}"  # noqa: var-naming[no-role-prefix]
