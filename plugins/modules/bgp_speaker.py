#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: bgp_speaker
short_description: Announce prefixes to BGP peers with FRR
version_added: 0.1.0
description:
  - Runs a separate instance of FRR's C(bgpd) as the service C(overlay-ovn-bgp), with its files in C(/etc/frr/overlay-ovn). Other FRR
    configuration and the routing table of the host are not changed.
  - The daemon connects to its peers, listens on no TCP port, and rejects all routes that the peers announce.
  - FRR validates each change before it is loaded. Changing prefixes resets no session. Changing a peer resets only the session with that peer.
  - The role P(overlay.ovn.bgp#role) installs FRR and runs this module with the settings from the inventory.
author:
  - overlay.ovn contributors (@overlay-ovn)
requirements:
  - FRR 8.4 or later
  - systemd
extends_documentation_fragment:
  - overlay.ovn.attributes
attributes:
  action_group:
    description: Use C(group/overlay.ovn.ovn) in C(module_defaults) to set defaults for all modules of this collection.
    support: full
    membership:
      - overlay.ovn.ovn
  diff_mode:
    description: Returns the changes to the FRR configuration in diff mode, without passwords.
    support: full
options:
  asn:
    description:
      - The autonomous system number (ASN) of this host, from 1 to 4294967294. Required with O(peers).
    type: int
  router_id:
    description:
      - The BGP router ID of this host, written as an IPv4 address. Required with O(peers).
    type: str
  source_addresses:
    description:
      - The local addresses from which the host connects to its BGP peers, at most one per IP version. By default, the routing table of the
        host determines the address.
    type: list
    elements: str
  peers:
    description:
      - All BGP peers of this host. Peers that are not listed are removed.
      - If you omit this option, the module keeps the stored peers and updates only the prefixes. It then does not start the service, and
        does nothing on a host where BGP is not configured.
    type: list
    elements: dict
    suboptions:
      address:
        description:
          - The IPv4 or IPv6 address of the BGP peer. One session carries the prefixes of both IP versions.
        type: str
        required: true
      asn:
        description:
          - The autonomous system number (ASN) of the BGP peer, from 1 to 4294967294.
        type: int
        required: true
      password:
        description:
          - The TCP MD5 password of the BGP session, with at most 80 printable ASCII characters and no spaces.
        type: str
      holdtime:
        description:
          - The hold time of the BGP session in seconds, from 9 to 65535. FRR's default is 180.
        type: int
      uplinks:
        description:
          - The names of the uplinks whose prefixes the BGP peer receives. The names are keys of O(routes).
        type: list
        elements: str
        required: true
  bridges:
    description:
      - The uplinks to which the BGP peers are not directly connected, such as a bridge that exists only on this host. Requires O(peers).
    type: list
    elements: dict
    suboptions:
      uplink:
        description:
          - The name of the uplink. Nothing is announced for the uplink unless the name is a key of O(routes).
        type: str
        required: true
      next_hops:
        description:
          - The next hops for all prefixes of the uplink, at most one per IP version. They replace the next hops in O(routes).
        type: list
        elements: str
        required: true
      prefixes:
        description:
          - Additional prefixes to announce for the uplink, such as the subnet of the bridge.
        type: list
        elements: str
      managed:
        description:
          - Whether the bridge exists only on this host. The module then warns about each prefix whose IP version has no next hop.
        type: bool
        version_added: 0.2.0
        default: false
  routes:
    description:
      - For each uplink, a dictionary that maps each prefix to its next hop, as returned by M(overlay.ovn.bgp_info). All other prefixes are
        withdrawn. Required with O(state=present).
    type: dict
  state:
    description:
      - Whether the BGP service should exist. V(absent) withdraws all prefixes and deletes the service and its files.
    type: str
    choices: [present, absent]
    default: present
  timeout:
    description:
      - The number of seconds to wait for each FRR or systemd command.
    type: int
    default: 60
seealso:
  - module: overlay.ovn.bgp_info
"""

EXAMPLES = r"""
- name: Announce a subnet to the upstream router
  overlay.ovn.bgp_speaker:
    asn: 65000
    router_id: 198.18.0.11
    peers:
      - {address: 198.18.0.1, asn: 65001, uplinks: [UPLINK]}
    routes:
      UPLINK:
        10.10.1.0/24: 198.18.1.100

- name: Withdraw all prefixes and keep the BGP sessions
  overlay.ovn.bgp_speaker:
    routes: {}
"""

RETURN = r"""
changes:
  description: Whether the service is started, restarted or deleted, as phrases for the summary of a playbook.
  returned: success
  type: list
  elements: str
  version_added: 0.2.0
diff:
  description: The FRR configuration before and after the change, without passwords.
  returned: success
  type: list
  elements: dict
missing_families:
  description:
    - The uplinks that have prefixes of an address family which none of their established BGP sessions carries.
  returned: success
  type: list
  elements: dict
  sample: [{"uplink": "UPLINK", "family": "ipv6"}]
plan:
  description: The numbers of BGP peers and prefixes to C(add), C(change) and C(destroy), with a one-line summary in C(text).
  returned: success
  type: dict
running:
  description: Whether the BGP service is running.
  returned: success
  type: bool
sessions:
  description:
    - The state of each BGP session. The module does not wait for new sessions to be established.
    - C(uptime) is in seconds. C(last_error) is the reason in the most recent BGP notification, if there was one.
    - C(families) lists the address families that both ends have enabled.
  returned: success
  type: list
  elements: dict
  sample: [{"address": "198.18.0.1", "asn": 65001, "state": "Established", "uptime": 90, "families": ["ipv4"], "prefixes_sent": 4, "last_error": ""}]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.features.bgp.speaker import ARGUMENTS, RULES, run_bgp_speaker
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module

TASK = Task(ARGUMENTS, run_bgp_speaker, RULES)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
