# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - system_ids, chassis_identities, central_databases, northbound_hosts, central_faults, change_keeper, tunnel_underlay, network_entries,
    wired_gateways, uplink_wishes, uplink_lessons, anonymous_peers - new filters, which the roles use.
