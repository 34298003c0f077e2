# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable. Defaults that several roles share are in the common role.

# The variables below stay undefined, so that the defaults of a wrapper role apply. Effective defaults:
# ovn_dns_addresses: []
# ovn_dns_auto_update: true
# ovn_dns_packages: [nsd]
# ovn_dns_zones: []
