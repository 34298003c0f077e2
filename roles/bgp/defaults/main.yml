# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable. Defaults that several roles share are in the common role.
ovn_bgp_packages: [frr]  # noqa: var-naming[no-role-prefix]
ovn_bgp_source_addresses: []  # noqa: var-naming[no-role-prefix]

# These variables have no fixed default.
# ovn_bgp_asn: 65000
# ovn_bgp_router_id: 198.18.0.11
