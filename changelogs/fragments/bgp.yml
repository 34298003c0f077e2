# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - >-
    Add the ``bgp`` role and the ``bgp_info`` and ``bgp_speaker`` modules. Gateway hosts announce OVN networks to the routers in an
    uplink's ``bgp_peers``.
  - networks - add the option ``return_bgp_routes``.
