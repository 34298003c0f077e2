# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# meta/argument_specs.yml describes every variable. Defaults that several roles share are in the common role.

# The variables below stay undefined, so that the defaults of a wrapper role apply. Effective defaults:
# ovn_uplink_parents: {}
# ovn_docker_firewall: depends on the host's firewall
