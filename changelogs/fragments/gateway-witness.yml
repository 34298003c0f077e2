# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network role - a third chassis becomes the witness of each network with exactly two gateways, so that the crash of one gateway no
    longer takes the network offline. Existing sites get the witness with their next run. ``ovn_gateway_witness=false`` turns it off.
  - network role - ``ovn_max_gateways`` can be 1. The other gateway hosts are then cold standbys, to which ``evacuate``, ``decommission``
    and ``upgrade`` move the networks. Use this on sites with only two chassis.
  - network, networks - add the options ``chassis_standby`` and ``chassis_witnesses``.
  - chassis_membership - move networks to their cold standbys, replace witnesses, and add the option ``keep_witness``.
  - chassis_membership_info, networks_info - return the cold standbys and the witness of each network.
  - status and validate playbooks - report which host's crash would take which networks offline. The ``site`` playbook warns about a layout
    that looks redundant and is not.
bugfixes:
  - site playbook - do not recommend a ``remote_probe_interval`` of 60000 if a gateway is also a central host, because that can delay a
    failover by two minutes.
breaking_changes:
  - If a gateway is also a central host and you set ``remote_probe_interval`` to 60000, as earlier releases recommended, set it to 5000.
