#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: _uplink_failover
short_description: (internal) Move gateways away from an uplink that has lost its carrier
version_added: 0.4.0
author:
  - overlay.ovn contributors (@overlay-ovn)
description:
  - This module is internal to the C(uplink_failover) role and can change in any release.
  - Installs or removes two systemd services. On a gateway, C(overlay-ovn-uplink-monitor) reports uplinks without carrier through
    ovn-controller. On a central host, C(overlay-ovn-uplink-failover) ranks those gateways last in the networks of the failed uplink.
  - The first service also reports chassis that have stopped answering BFD, and the second takes their load balancer backends out of service.
  - The first service keeps the routers of an isolated gateway off the uplink, and the second has them announced again.
  - Only the networks of M(overlay.ovn.network) and M(overlay.ovn.networks) move.
  - The services keep using the endpoints and certificate paths of the task. For a RAFT cluster, list all members.
requirements:
  - ovsdbapp
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.northbound
  - overlay.ovn.southbound
  - overlay.ovn.open_vswitch
options:
  gateway:
    description:
      - Whether the host runs the service that watches its uplinks. This service does not use the OVN databases.
      - V(false) removes the service and its report. If omitted, the service stays as it is.
    type: bool
  central:
    description:
      - Whether the host runs the service that changes the gateway priorities. Any number of hosts can run it.
      - V(false) removes the service, and the last one to stop restores the priorities. If omitted, the service stays as it is.
    type: bool
  hold_time:
    description:
      - The number of seconds, from V(1) to V(3600), for which a failed uplink must keep its carrier before the gateway is a standby again.
    type: int
    default: 30
  upstream_routers:
    description:
      - A list of the upstream router's addresses for each uplink name. An uplink is not watched if this host has one of them.
    type: dict
  optional:
    description:
      - Whether the services are only a default. They are then not installed on a host that lacks their libraries.
      - A service that is not installed causes no finding, and an uplink that cannot be watched causes no warning.
    type: bool
    default: false
  timeout:
    description:
      - The timeout, in seconds, for each database request of the task. It does not apply to the services.
      - If not set, the value of the E(OVN_TIMEOUT) environment variable is used.
"""

EXAMPLES = r"""
- name: Enable uplink failover in a site with one central host
  overlay.ovn._uplink_failover:
    gateway: "{{ 'ovn_gateways' in group_names }}"
    central: "{{ 'ovn_central' in group_names }}"
"""

RETURN = r"""
uplinks:
  description: The watched interfaces of each uplink on a gateway. The list is empty for an uplink that cannot be watched.
  returned: success
  type: dict
  sample: {UPLINK: [eth1]}
missing:
  description: The units that were not installed before the task ran. The list is empty unless O(optional=true).
  returned: success
  type: list
  elements: str
findings:
  description: The problems that the services had before the task ran, each with an C(id), C(severity), C(message) and C(remedy).
  returned: success
  type: list
  elements: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.task import ARGUMENTS, run_uplink_failover
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_uplink_failover)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
