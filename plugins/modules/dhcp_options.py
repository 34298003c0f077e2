#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: dhcp_options
short_description: Manage a set of OVN DHCP options
version_added: 0.1.0
description:
  - Creates, updates or deletes a DHCP option set in the C(DHCP_Options) table of the OVN northbound database.
  - OVN has no name column for a DHCP option set, so the module stores the name in C(external_ids:overlay_name) and uses it to identify the
    row.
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
      - The name of the DHCP option set. Use the name in the C(dhcpv4_options) or C(dhcpv6_options) option of
        M(overlay.ovn.logical_switch_port).
    type: str
    required: true
  cidr:
    description:
      - The IPv4 or IPv6 subnet that the DHCP options apply to, in CIDR notation. Required when creating the DHCP option set.
    type: str
  options:
    description:
      - The DHCP options that OVN sends to clients.
      - DHCPv4 requires V(server_id) (an IP address), V(server_mac) (a MAC address) and V(lease_time) (seconds). Most networks also need
        V(router). DHCPv6 requires V(server_id) (a MAC address).
      - If a required key is missing, OVN does not answer DHCP requests. The module warns about a missing key, or fails if O(strict=true).
      - The DHCPv4 keys V(router), V(dns_server), V(ntp_server), V(log_server), V(lpr_server), V(swap_server), V(policy_filter),
        V(router_solicitation), V(nis_server), V(netbios_name_server) and V(tftp_server_address) take one or more IP addresses. Write
        multiple addresses as a YAML list or as V({10.0.0.1, 10.0.0.2}).
      - V(netmask), V(next_server) and V(broadcast_address) take one address.
      - The DHCPv4 keys V(classless_static_route) and V(ms_classless_static_route) take pairs of a destination and a next hop, as a YAML
        list or as V({10.1.0.0/16,10.0.0.254, 0.0.0.0/0,10.0.0.1}).
      - The DHCPv4 key V(mtu) takes V(68) to V(65535) bytes.
      - V(T1), V(T2), V(arp_cache_timeout) and V(tcp_keepalive_interval) are in seconds.
      - V(default_ttl), V(tcp_ttl) and V(netbios_node_type) take V(0) to V(255).
      - V(ip_forward_enable), V(router_discovery) and V(ethernet_encap) take V(0) or V(1).
      - The DHCPv4 keys V(domain_name), V(hostname), V(wpad), V(bootfile_name), V(bootfile_name_alt), V(path_prefix) and V(tftp_server)
        take a string of at most 255 bytes. An address in V(tftp_server) is sent as text, unless the row already has it without quotes.
      - Backslashes in a string are sent as they are, unless all of them form JSON escapes, so a doubled backslash is sent as one. In a boot
        file name or path prefix, the escapes for control characters apply only inside double quotes.
      - If V(bootfile_name_alt) is set, iPXE gets V(bootfile_name) and all other clients get V(bootfile_name_alt). Give iPXE a full URL,
        because OVN then omits V(next_server) for it.
      - V(domain_search_list) takes a YAML list or comma-separated domains. OVN requires double quotes around strings, and the module adds
        them if they are missing.
      - DHCPv6 supports the keys V(dns_server), V(domain_search), V(dhcpv6_stateless) and V(fqdn) (OVN 23.09 or later). If
        V(dhcpv6_stateless) is V(true), DHCPv6 assigns no addresses.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the DHCP option set.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.logical_switch_port
  - name: ovn-nb(5), DHCP_Options
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create DHCPv4 options for 10.0.0.0/24
  overlay.ovn.dhcp_options:
    name: sw0-v4
    cidr: 10.0.0.0/24
    options:
      server_id: 10.0.0.1
      server_mac: 00:16:3e:00:00:01
      lease_time: 3600
      router: 10.0.0.1
      dns_server: "{198.18.1.1, 198.18.1.2}"
      domain_name: '"ovn"'
      mtu: 1442

- name: Create DHCPv6 options for fd42::/64
  overlay.ovn.dhcp_options:
    name: sw0-v6
    cidr: fd42::/64
    options:
      server_id: 00:16:3e:00:00:01
      dns_server: fd42::1

- name: Delete the DHCPv6 options, which disables DHCPv6 on the ports that use them
  overlay.ovn.dhcp_options:
    name: sw0-v6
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
    - "  -- set DHCP_Options 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 'options={\"lease_time\"=\"600\",\"router\"=\"10.0.0.1\"}'"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: DHCP_Options sw0-v4
      after_header: DHCP_Options sw0-v4
      before: {options: {lease_time: "3600", router: 10.0.0.1}}
      after: {options: {lease_time: "600", router: 10.0.0.1}}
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
    kinds: {DHCP_Options: {add: 1}}
    names: {add: ["DHCP_Options sw0-v4"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add DHCP_Options sw0-v4)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import DHCP_OPTIONS
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(DHCP_OPTIONS)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
