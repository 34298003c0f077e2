# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - Uplinks - with ``shared_switch``, the networks of an uplink share one external switch. Without it, only about 55 networks on one gateway
    answer ARP and NDP.
  - status playbook - the check ``router-address`` reports addresses that do not answer ARP or NDP, and ``uplink-capacity`` warns before an
    uplink has too many networks.
  - network role - add ``ovn_max_gateways``, ``ovn_northd_probe_interval`` and ``ovn_northd_backoff_interval``. The ``site`` playbook warns
    when a site needs them or ``shared_switch``.
