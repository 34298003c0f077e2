# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
__dns_zone_packages: "{{ ovn_dns_packages | default(['nsd']) }}"
__dns_zone_zones: "{{ ovn_dns_zones | default([], true) }}"
__dns_zone_addresses: "{{ ovn_dns_addresses | default([]) }}"
__dns_zone_lacks: "{{ __common_looked_for and __dns_zone_packages[0] not in __common_host.installed }}"
__dns_zone_configuration: "{{ ovn_dns_configuration_dir | default(__common_host.distribution.nsd_folder) }}/overlay-ovn.conf"
__dns_zone_folder: /etc/nsd/overlay-ovn

# The zones without their peers' keys, which are nobody's business who reads a log.
__dns_zone_files: "{{ __dns_zone_zones | overlay.ovn.without_key('peers') }}"

__dns_zone_strangers: "{{ __dns_zone_zones | overlay.ovn.anonymous_peers }}"
