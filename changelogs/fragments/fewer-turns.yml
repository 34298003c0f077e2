# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - networks_info - ``document_only`` returns the document without comparing rows.
  - site - each host costs the controller less, and instances in ``ovn_extra`` are added once for all hosts.
  - >-
    networks, network_forward, network_load_balancer - the switch of a network says whether its NICs have prefixes on the uplink, so
    that a listener need not go through all ports while these networks are small.
  - A northbound task that runs in the controller's process says how far it is, after five seconds and every fifteen.
  - Large documents and topologies are read in small requests that are sent ahead, which takes the database a third of the time.
