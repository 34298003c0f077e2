# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_acl_log_acls: ""  # noqa: var-naming[no-role-prefix]
ovn_acl_log_instances: ""  # noqa: var-naming[no-role-prefix]
ovn_acl_log_since: ""  # noqa: var-naming[no-role-prefix]
ovn_acl_log_until: ""  # noqa: var-naming[no-role-prefix]
ovn_acl_log_limit: 100  # noqa: var-naming[no-role-prefix]
ovn_acl_log_format: table  # noqa: var-naming[no-role-prefix]
ovn_acl_log_file: ""  # noqa: var-naming[no-role-prefix]
ovn_acl_log_path: /var/log/ovn/ovn-controller.log  # noqa: var-naming[no-role-prefix]
ovn_status_backup_max_age: 0  # noqa: var-naming[no-role-prefix]
ovn_status_gateway_answers: ""  # noqa: var-naming[no-role-prefix]
ovn_status_ignore: ""  # noqa: var-naming[no-role-prefix]
ovn_status_json: ""  # noqa: var-naming[no-role-prefix]
ovn_status_probe_routers: true  # noqa: var-naming[no-role-prefix]
ovn_status_skip: ""  # noqa: var-naming[no-role-prefix]
ovn_status_tunnel_peers: 32  # noqa: var-naming[no-role-prefix]
ovn_status_wait: 10  # noqa: var-naming[no-role-prefix]

# The variables below stay undefined, so that the defaults of a wrapper role apply. Effective defaults:
# ovn_from: ""
# ovn_to: ""
# ovn_graph: ovn.html
# ovn_graph_source: databases
# ovn_graph_view: logical
# ovn_status_outside: ""
# ovn_support: "{{ 'ovn-support-%Y-%m-%d-%H%M%S.tar.gz' | strftime }}"
