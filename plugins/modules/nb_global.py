#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: nb_global
short_description: Manage the global settings of an OVN deployment
version_added: 0.1.0
description:
  - Updates the single row of the C(NB_Global) table in the OVN northbound database. OVN creates the row, and the module never deletes it.
  - The module ignores the sequence numbers that OVN maintains, such as C(nb_cfg).
  - To configure the listeners and TLS settings of the database, use M(overlay.ovn.nb_connection) and M(overlay.ovn.nb_ssl).
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.northbound_group
  - overlay.ovn.replace
  - overlay.ovn.northbound
  - overlay.ovn.northbound.owner
  - overlay.ovn.previous
  - overlay.ovn.wait
options:
  name:
    description:
      - The availability zone name of the deployment, for OVN interconnection. The name is empty by default.
    type: str
  ipsec:
    description:
      - Whether to encrypt all tunnels between chassis with IPsec. Install certificates on the chassis before you enable IPsec.
    type: bool
  options:
    description:
      - The global OVN settings in the C(options) column of C(NB_Global). Keys that switch a feature on or off default to V(false)
        unless another default is given below.
      - V(mac_prefix) sets the first three octets of the MAC addresses that OVN assigns, such as V(00:16:3e). By default, OVN generates a
        prefix.
      - V(northd_probe_interval), V(ic_probe_interval) and V(nbctl_probe_interval) set the inactivity probe interval, in milliseconds, for
        the database connections of ovn-northd, ovn-ic and ovn-nbctl. Use at least V(1000), or V(0) to disable probes. The ovn-ic and
        ovn-nbctl keys require OVN 23.06 or later.
      - V(northd-backoff-interval-ms) is the maximum time, in milliseconds, for which ovn-northd batches changes before processing them. The
        default is V(0), and OVN recommends less than V(500). Requires OVN 23.09 or later.
      - V(northd_trim_timeout) is the idle time, in milliseconds, after which ovn-northd releases unused memory. The default is V(30000).
      - V(use_parallel_build) computes logical flows in multiple threads on hosts with at least four cores.
      - V(bfd-min-rx), V(bfd-decay-min-rx) and V(bfd-min-tx) set the BFD intervals, in milliseconds, on tunnels between chassis.
      - V(bfd-mult) sets the BFD detection multiplier on tunnels between chassis.
      - V(mac_binding_removal_limit) and V(fdb_removal_limit) (OVN 23.09 or later) limit how many expired MAC bindings and FDB entries are
        deleted in one transaction. The default, V(0), means unlimited.
      - V(ignore_lsp_down) (default V(true)) answers ARP requests even for logical switch ports that are down.
      - V(use_ct_inv_match) (default V(true)) uses the C(ct.inv) match in flows. Some NICs cannot offload that match.
      - V(use_common_zone) uses one connection tracking zone for SNAT and DNAT (OVN 23.06 or later).
      - V(always_tunnel) sends packets between chassis through tunnels even on switches that have a C(localnet) port (OVN 24.09 or later).
      - V(vxlan_mode) (default V(true)) restricts tunnel keys to the range that VXLAN supports if any chassis uses VXLAN (OVN 24.09 or
        later).
      - V(ignore_chassis_features) enables new features even if some chassis do not support them yet (OVN 24.03 or later).
      - V(default_acl_drop) drops packets that match no ACL.
      - V(acl_ct_translation) makes ACLs match layer 4 ports from connection tracking state, so that IP fragments are handled correctly in
        userspace datapaths (OVN 26.03 or later).
      - V(controller_event) enables controller events, for example for packets to load balancers without backends.
      - V(debug_drop_collector_set) is the ID of the collector set that receives samples of dropped packets. See
        M(overlay.ovn.sample_collector). Before OVN 24.09, V(debug_drop_domain_id) sets the ID that labels these samples. Newer releases use
        M(overlay.ovn.sampling_app) instead.
      - V(ecmp_nexthop_monitor_enable) monitors the next hops of ECMP routes that use symmetric replies (OVN 25.03 or later).
      - V(enable_chassis_nb_cfg_update) (default V(true)) lets each chassis report which configuration it has applied (OVN 25.09 or later).
        O(wait=hv) depends on these reports.
      - V(svc_monitor_mac) is the source MAC address of health check probes.
      - V(svc_monitor_mac_dst), V(svc_monitor_ip) and V(svc_monitor_ip_dst) are the destination MAC, source IP and destination IP addresses
        of network function probes (OVN 26.03 or later). By default, OVN generates both MAC addresses.
      - V(ic-route-adv) and V(ic-route-learn) advertise and learn routes through OVN interconnection. To include default routes, also enable
        the key with the suffix V(-default), such as C(ic-route-adv-default). To include load balancer routes, use the suffix V(-lb) (OVN
        25.09 or later).
      - V(ic-route-denylist) (V(ic-route-blacklist) before OVN 24.09) is a comma-separated list of prefixes that are never advertised or
        learned.
      - ovn-northd sets the keys V(max_tunid) and V(northd_internal_version) automatically.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null. Even
        O(replace=true) keeps V(mac_prefix), V(max_tunid), V(northd_internal_version), V(svc_monitor_mac) and V(svc_monitor_mac_dst).
    type: dict
  external_ids:
    description:
      - Custom key-value metadata to store in the C(external_ids) column of the C(NB_Global) row.
      - Existing keys that the task does not list are kept unless O(replace=true). To remove a key, set its value to null.
    type: dict
seealso:
  - module: overlay.ovn.nb_connection
  - module: overlay.ovn.nb_ssl
  - name: ovn-nb(5), NB_Global
    description: The OVN reference for the database table and its columns.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Set the MAC address prefix and a longer probe interval for ovn-northd
  overlay.ovn.nb_global:
    options:
      mac_prefix: "00:16:3e"
      northd_probe_interval: 60000

- name: Name the availability zone and exchange routes with other zones
  overlay.ovn.nb_global:
    name: az1
    options:
      ic-route-adv: true
      ic-route-learn: true

- name: Reset the probe interval of ovn-northd to its default
  overlay.ovn.nb_global:
    options:
      northd_probe_interval: null
"""

RETURN = r"""
commands:
  description: The equivalent C(ovn-nbctl) command for the change, with one line per operation. Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample:
    - "ovn-nbctl \\"
    - "  -- set NB_Global 4f1c2a57-96a4-5be2-b1a3-0d6a2f6f7a10 options:northd_probe_interval=60000"
diff:
  description: The before and after values of each changed database row. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample:
    - before_header: NB_Global
      after_header: NB_Global
      before: {options: {}}
      after: {options: {northd_probe_interval: "60000"}}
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
    kinds: {NB_Global: {add: 1}}
    names: {add: ["NB_Global"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add NB_Global)."
previous:
  description: Rollback data. To undo the change, pass this dictionary as the O(overlay.ovn.topology#module:topology) option of
    M(overlay.ovn.topology).
  returned: when O(return_previous=true) and the task wrote a change
  type: dict
"""

from ansible_collections.overlay.ovn.plugins.module_utils.apply import table_task
from ansible_collections.overlay.ovn.plugins.module_utils.model.northbound import NB_GLOBAL
from ansible_collections.overlay.ovn.plugins.module_utils.run import run_module

TASK = table_task(NB_GLOBAL)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
