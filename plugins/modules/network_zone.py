#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: network_zone
short_description: Generate a DNS zone file for instances in OVN networks
version_added: 0.1.0
description:
  - Writes an RFC 1035 zone file for an authoritative DNS server such as NSD, Knot or BIND. Like an LXD network zone, the file contains
    records for the instances of all networks that use the zone, plus custom records.
  - A network selects its zones with C(dns_zone_forward), C(dns_zone_reverse_ipv4) and C(dns_zone_reverse_ipv6), see M(overlay.ovn.network).
  - Instances are published as C(INSTANCE.ZONE), and the router of a network as C(NETWORK.gw.ZONE).
  - A zone whose name ends in V(in-addr.arpa) or V(ip6.arpa) is a reverse zone. Its PTR records point to names in the network's first
    forward zone, or in the network's C(dns_domain) if there is no forward zone. The module warns if no network uses a reverse zone, or if
    the zone does not match the network's subnet.
  - The zone's serial number has the format C(YYYYMMDDNN) and changes only when the zone's content changes.
  - The module reads the northbound database and writes the file on the host that runs the task. To install a DNS server that serves the
    zones, use the P(overlay.ovn.dns_zone#role) role.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.northbound
attributes:
  diff_mode:
    description: Returns the changes to the zone file in diff mode.
    support: full
options:
  name:
    description:
      - The name of the DNS zone, such as V(lab.example) or V(1.10.10.in-addr.arpa).
      - For a classless reverse zone (RFC 2317), write the first label as V(64/26), V(64-26) or V(64-127). The operator of the parent zone
        must add the CNAME records.
    type: str
    required: true
  path:
    description:
      - The path of the zone file. The directory must exist, and the file must not be a symbolic link.
    type: path
    required: true
  dns_nameservers:
    description:
      - The host names of the zone's authoritative name servers, with the primary server first. Required with O(state=present).
      - A name server inside the zone must be an instance or have an address record in O(records).
    type: list
    elements: str
  dns_contact:
    description:
      - The email address of the zone's administrator, for the SOA record. The default is V(hostmaster@ZONE).
    type: str
  network_nat:
    description:
      - Whether the zone includes instance addresses that are behind NAT (C(ipv4_nat) or C(ipv6_nat)) and therefore unreachable from
        outside.
    type: bool
    default: true
  records:
    description:
      - Custom DNS records to add to the zone, grouped by name.
    type: list
    elements: dict
    suboptions:
      name:
        description:
          - The record name, relative to the zone. Use V(@) for the zone apex.
        type: str
        required: true
      description:
        description:
          - A free-form description of the record. It is not written to the zone file.
        type: str
      entries:
        description:
          - The DNS resource records to publish under this record name, each with a type and a value.
        type: list
        elements: dict
        required: true
        suboptions:
          type:
            description:
              - The DNS record type.
            type: str
            choices: [A, AAAA, CAA, CNAME, MX, NS, PTR, SRV, SSHFP, TLSA, TXT]
            required: true
          value:
            description:
              - The record data, such as an IP address, text, or a fully qualified domain name with an optional trailing dot.
              - For V(MX), put the preference before the name. For V(SRV), put the priority, weight and port before the name.
              - Write V(CAA), V(SSHFP) and V(TLSA) data as in a zone file, such as C(0 issue "ca.example").
            type: str
            required: true
          ttl:
            description:
              - The time to live (TTL) of the record, in seconds.
            type: int
            default: 300
  state:
    description:
      - Whether the zone file should exist.
    type: str
    choices: [present, absent]
    default: present
seealso:
  - module: overlay.ovn.network
  - name: LXD, network zones
    description: The upstream feature whose option names this module follows.
    link: https://documentation.ubuntu.com/lxd/latest/howto/network_zones/
"""

EXAMPLES = r"""
- name: Write a forward zone with instance names and custom records
  overlay.ovn.network_zone:
    name: lab.example
    path: /etc/nsd/overlay/lab.example.zone
    dns_nameservers: [ns1.lab.example]
    dns_contact: admin@example.org
    records:
      - name: ns1
        entries:
          - {type: A, value: 198.18.1.53}
      - name: "@"
        entries:
          - {type: MX, value: 10 mail.example.org}
          - {type: TXT, value: v=spf1 mx -all}

- name: Write a reverse zone for 10.10.1.0/24
  overlay.ovn.network_zone:
    name: 1.10.10.in-addr.arpa
    path: /etc/nsd/overlay/1.10.10.in-addr.arpa.zone
    dns_nameservers: [ns1.lab.example]
"""

RETURN = r"""
diff:
  description: The content of the zone file before and after the change. Check mode returns the same value.
  returned: success
  type: list
  elements: dict
  sample: [{"before_header": "/etc/nsd/overlay/lab.example.zone", "before": "", "after": "..."}]
plan:
  description:
    - Summary of the files that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). Check mode returns the same value.
    - The key C(kinds) counts the changes by type. The key C(names) lists up to 20 names for each of the three actions. The key C(text) is a
      one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {file: {add: 1}}
    names: {add: ["file /etc/nsd/overlay/lab.example.zone"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add file /etc/nsd/overlay/lab.example.zone)."
serial:
  description: The serial number of the zone, or V(0) with O(state=absent).
  returned: success
  type: int
  sample: 2026010100
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.network_zone import ARGUMENTS, run_network_zone

TASK = Task(ARGUMENTS, run_network_zone)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
