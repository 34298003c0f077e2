# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    interconnect role - the crash of one of two gateways, even the standby, no longer stops the traffic to other sites. Like a network, a
    peering gets a witness, or a cold standby in a site with two chassis, and a new peering ranks the only central host last.
minor_changes:
  - interconnect - add the options ``witnesses``, ``cold_standby`` and ``central_chassis``.
