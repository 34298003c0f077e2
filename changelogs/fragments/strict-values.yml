# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
minor_changes:
  - all northbound modules - what OVN takes and a user seldom means is a warning that names it. With the new option ``strict`` it is an
    error before anything is changed.
  - nat - a warning says that ``external_port_range`` of types ``dnat`` and ``dnat_and_snat`` does not choose which ports are forwarded.
  - all northbound modules - a key of a map that OVN does not read is a warning with the nearest key that it does.
  - nb_global - a probe of 0, or of less than a second, is a warning.
  - load_balancer - a template without ``address-family`` is a warning, and so is a router port whose ``gateway_mtu`` is too small for its
    IPv6 network.
  - logical_switch - ``dynamic-routing-vni`` without the three links that OVN needs beside it is a warning.
