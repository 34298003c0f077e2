# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
bugfixes:
  - >-
    northbound modules - on OVN 26.03 and 26.09, router advertisements no longer stop after a change to a forward, a load balancer or a NAT
    rule. On 26.09, a forward that was deleted together with a change to the networks works when it is created again. Since OVN 25.09, each
    such task makes ``ovn-northd`` recompute once.
  - >-
    logical_switch_port, topology - ``tag`` also sets ``tag_request``, because OVN 26.03.2 and later move a port with only a ``tag`` to the
    untagged network. The ``upgrade`` playbook converts existing ports. Before you upgrade OVN in another way, and after you restore
    an earlier backup on those releases, run their tasks again.
  - >-
    networks - standby gateways no longer attract inbound traffic if the chassis have another point release than ``ovn-northd``. The
    filters now exist on every release from OVN 23.09 to 25.09. The workarounds for ``ovn-northd`` also apply to whole branches.
  - central_restore - ``ovn_restore_convert`` also restores a backup from a newer OVN release, whose southbound rows were refused.
breaking_changes:
  - >-
    networks - on every release from OVN 24.03 to 25.09, a subnet cannot lose the source address of its running health checks, because
    a chassis may keep using it. Set ``healthcheck`` to ``false`` for that change, and enable it again in a later run.
  - >-
    networks - on OVN 22.03, tasks refuse new options that cannot work there, and warn about deployed ones. These are ``port_security`` in
    a provider network, and a listen address outside the subnet of an ``l2proxy`` uplink if it is IPv6 or the uplink has a shared switch.
    Change the option as the error says, or upgrade OVN.
