# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable. Defaults that several roles share are in the common role.

# The variables below stay undefined, because the roles or modules distinguish "not set" from a value. Effective defaults:
# ovn_chassis_force: false
# ovn_chassis_settings: {}
# ovn_ovs_bonds: []
# ovn_ovs_bridges: []
# ovn_ovs_managers: []
# ovn_ovs_patches: []

# The variables below stay undefined, so that the defaults of a wrapper role apply. Effective defaults:
# ovn_encap_type: [geneve]
