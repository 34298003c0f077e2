# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable.
ovn_interconnect_ca_cert: ""  # noqa: var-naming[no-role-prefix]
ovn_interconnect_force: false  # noqa: var-naming[no-role-prefix]
ovn_interconnect_northbound_connection: []  # noqa: var-naming[no-role-prefix]
ovn_interconnect_southbound_connection: []  # noqa: var-naming[no-role-prefix]
ovn_interconnect_trusted_sites: {}  # noqa: var-naming[no-role-prefix]

# The variables below stay undefined, because other roles read them or "not set" has a meaning. Effective defaults:
# ovn_interconnect_site: ""
# ovn_interconnect_peers: []
# ovn_interconnect_group: ovn_interconnect
# ovn_interconnect_gateways_group: ovn_interconnect_gateways
