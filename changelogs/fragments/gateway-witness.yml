# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - network, networks - add the options ``chassis_standby`` and ``chassis_witnesses``.
  - chassis_membership - move networks to their cold standbys, replace witnesses, and add the option ``keep_witness``.
  - chassis_membership_info, networks_info - return the cold standbys and the witness of each network.
  - status and validate playbooks - report which host's crash would take which networks offline. The ``site`` playbook warns about a layout
    that looks redundant and is not.
  - network role - a third chassis becomes the witness of each network with exactly two gateways, so that the crash of one gateway no longer
    takes the network offline.
  - network role - ``ovn_max_gateways`` can be 1. The other gateway hosts are then cold standbys, to which ``evacuate``, ``decommission``
    and ``upgrade`` move the networks.
breaking_changes:
  - chassis role - if a gateway is also a central host and you set ``remote_probe_interval`` to 60000, as ``site`` used to recommend, set it
    to 5000. The higher value can delay a failover by two minutes.
  - network role - if your site has only two chassis and both are gateways, set ``ovn_max_gateways`` to 1. Otherwise, a crash of either host
    still stops external traffic, and ``site`` warns about it.
  - network role - the next run adds a witness to existing networks with exactly two gateways, so a third chassis loads their flows. To
    prevent this, set ``ovn_gateway_witness`` to ``false``.
