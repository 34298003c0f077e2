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
      - A task that changes nothing still waits for pending changes from earlier tasks that used O(wait).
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
      - In networks with C(ipv4_l3only) or C(ipv6_l3only), the southbound connection is used to delete stale MAC bindings after an IP
        address moves to another NIC.
      - For BFD and dynamic routing, the southbound connection is used to check whether role-based access control (RBAC) blocks the feature.
        On TLS deployments that the C(overlay.ovn.central) role manages, the RBAC check also works without this option.
      - If not set, the value of the E(OVN_SB_DB) environment variable is used, with endpoints separated by commas.
    type: list
    elements: str
"""
