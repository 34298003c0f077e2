# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable. Defaults that several roles share are in the common role.
ovn_dns_addresses: []  # noqa: var-naming[no-role-prefix]
ovn_dns_packages: [nsd]  # noqa: var-naming[no-role-prefix]
ovn_dns_zones: []  # noqa: var-naming[no-role-prefix]
