# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Contains the passwords. Never store this value in a fact, loop over it or print it.
__bgp_settings: "{{ lookup('overlay.ovn._settings', 'features.bgp.feature:Bgp.arguments') }}"
__bgp_installs_frr: "{{ __common_host.manages_packages and 'frr' in ovn_bgp_packages | difference(__common_host.installed) }}"
