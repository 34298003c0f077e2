# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
ovn_underlay_firewall_hosts: []  # noqa: var-naming[no-role-prefix]
ovn_underlay_firewall_clients: []  # noqa: var-naming[no-role-prefix]
ovn_underlay_firewall_bridges: []  # noqa: var-naming[no-role-prefix]

# The default depends on ovn_manage_services:
# ovn_underlay_firewall: true
