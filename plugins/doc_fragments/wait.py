# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Twin of WAIT in module_utils/arguments.py."""

from __future__ import annotations


class ModuleDocFragment:
    DOCUMENTATION = r"""
options:
  wait:
    description:
      - Whether to wait for OVN to apply the change before the task returns, like C(ovn-nbctl --wait).
      - V(none) returns when the northbound database has committed the change. V(sb) waits until ovn-northd has updated the southbound
        database. V(hv) waits until every chassis has applied the change.
      - Even if the task changes nothing, it waits for any change that an earlier task made with O(wait) and that OVN has not applied yet.
      - With V(none), deleting a forward, load balancer, network ACL or port group makes ovn-northd (23.09 or later) recompute all flows.
        Until it has finished, a task that creates such a resource waits before it writes, because ovn-northd could otherwise ignore a
        recreated one. After O(wait_timeout), that task fails without a change, unless it is a removal or a rollback.
      - V(sb) and V(hv) require the Python libraries C(ovs) and C(ovsdbapp). The module does not wait in check mode.
    type: str
    choices:
      - none
      - sb
      - hv
    default: none
  wait_timeout:
    description:
      - The maximum time, in seconds, to wait for OVN to apply the change with O(wait=sb) or O(wait=hv). After a timeout the task fails, but
        the change is not rolled back.
    type: int
    default: 60
  sb_connection:
    description:
      - The endpoints of the OVN southbound database, each in the form V(unix:PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT).
      - When O(wait=hv) times out, the module reads the southbound database to report which chassis have not applied the change.
      - When an IP address moves to another NIC in a network with C(ipv4_l3only) or C(ipv6_l3only), the module deletes the router's outdated
        ARP or neighbor entry from the southbound database.
      - For BFD and dynamic routing, the module checks that role-based access control (RBAC) in the southbound database does not block the
        feature. That check does not need this option if the C(overlay.ovn.central) role deployed OVN with TLS.
      - If not set, the value of the E(OVN_SB_DB) environment variable is used, with endpoints separated by commas.
    type: list
    elements: str
"""
