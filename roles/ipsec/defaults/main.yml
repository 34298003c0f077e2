# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable.
ovn_ipsec_packages:  # noqa: var-naming[no-role-prefix]
  [openvswitch-ipsec, strongswan-starter, strongswan-charon, libstrongswan-standard-plugins]
ovn_ipsec_timeout: 60  # noqa: var-naming[no-role-prefix]

# The variable below stays undefined, because "not set" keeps the current state. Effective default for a new site:
# ovn_ipsec: false
