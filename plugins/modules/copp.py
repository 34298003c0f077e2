#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: copp
short_description: Manage an OVN control plane protection (CoPP) policy
version_added: 0.1.0
description:
  - Creates, updates or deletes a CoPP policy in the C(Copp) table of the OVN northbound database.
  - A control plane protection (CoPP) policy assigns meters that rate-limit the packets sent to ovn-controller. The CoPP policy is
    identified by its name.
  - To apply a CoPP policy, set the C(copp) option of M(overlay.ovn.logical_switch) or M(overlay.ovn.logical_router).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  name:
    description:
      - The name of the control plane protection (CoPP) policy.
    type: str
    required: true
  meters:
    description:
      - A dictionary that maps control plane packet types to the names of the meters that rate-limit them. Packet types without a meter are
        not limited.
      - V(arp) limits ARP packets that are used to learn neighbours.
      - V(arp-resolve) limits packets whose next hop must be resolved with ARP.
      - V(nd-na) and V(nd-ns) limit IPv6 neighbour advertisements and solicitations that are used to learn neighbours.
      - V(nd-ns-resolve) limits packets whose IPv6 next hop must be resolved.
      - V(nd-ra-opts) limits router solicitations.
      - V(dhcpv4-opts), V(dhcpv6-opts) and V(dns) limit the DHCP and DNS requests that OVN answers.
      - V(dhcpv4-relay) limits relayed DHCP requests (OVN 25.09 or later).
      - V(icmp4-error), V(icmp6-error) and V(tcp-reset) limit packets that OVN answers with an ICMP error or a TCP reset.
      - V(reject) limits packets that an ACL or load balancer rejects.
      - V(bfd) limits BFD packets, and V(igmp) limits IGMP and MLD packets.
      - V(event-elb) limits events from load balancers without backends.
      - V(svc-monitor) limits health check replies (OVN 23.09 or later).
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the CoPP policy.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_router
  - module: overlay.ovn.logical_switch
  - module: overlay.ovn.meter
  - name: ovn-nb(5), Copp
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a meter for 100 packets per second
  overlay.ovn.meter:
    name: copp-100
    unit: pktps
    fair: true
    bands:
      - action: drop
        rate: 100

- name: Rate-limit ARP and DHCP packets
  overlay.ovn.copp:
    name: edge
    meters:
      arp: copp-100
      dhcpv4-opts: copp-100

- name: Remove the rate limit for DHCP packets
  overlay.ovn.copp:
    name: edge
    meters:
      dhcpv4-opts: null

- name: Delete the CoPP policy
  overlay.ovn.copp:
    name: edge
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample:
    - "ovn-nbctl \\"
    - "  -- set Copp 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 meters:arp=copp-100"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: Copp edge
      after_header: Copp edge
      before: {meters: {}}
      after: {meters: {arp: copp-100}}
plan:
  description:
    - Summary of the database rows that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). In check mode, it shows
      what would change.
    - The key C(kinds) counts the changes for each database table. The key C(names) lists the names of the affected objects, up to 20 for
      each action. The key C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Copp: {add: 1}}
    names: {add: ["Copp edge"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Copp edge)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import COPP
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(COPP)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
