# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable. Defaults that several roles share are in the common role.
ovn_gateway_tunnel_test: true  # noqa: var-naming[no-role-prefix]
ovn_gateway_witness: true  # noqa: var-naming[no-role-prefix]
# Undefined by default. Recommended for large sites:
# ovn_max_gateways: 5
# ovn_northd_probe_interval: 60000
# ovn_northd_backoff_interval: 300
# ovn_gateway_detection_time: 3000
ovn_prune: false  # noqa: var-naming[no-role-prefix]
ovn_prune_ignore: []  # noqa: var-naming[no-role-prefix]
ovn_prune_max_deletes: 20  # noqa: var-naming[no-role-prefix]

# The variables below stay undefined, because the roles or modules distinguish "not set" from a value. Effective defaults:
# ovn_network_acls: []
# ovn_network_address_sets: []
# ovn_network_forwards: []
# ovn_network_load_balancers: []
# ovn_network_peers: []
# ovn_networks_force: false
# ovn_prune_allow_empty: false
# ovn_undo_since: false

# The variables below stay undefined, so that the defaults of a wrapper role apply. Effective defaults:
# ovn_decommission_confirm: false
# ovn_evacuate_force: false
# ovn_undo_confirm: false
