#!/usr/bin/python
# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

from __future__ import annotations

DOCUMENTATION = r"""
module: chassis
short_description: Configure a host as an OVN chassis
version_added: 0.1.0
description:
  - Writes the ovn-controller settings to the host's Open_vSwitch database and creates the integration bridge. Omitted options and unknown
    keys keep their current values.
  - A list option replaces the current list. With O(append=true), its items are added instead.
  - A dictionary option is merged key by key, and a null value deletes the key. With O(replace=true), unlisted keys are deleted from
    O(bridge_mappings), O(chassis_mac_mappings), O(cms_options) and O(dynamic_routing_port_mapping). O(external_ids) and O(other_config) are
    always merged, because other software also stores keys there.
  - An empty string or list deletes a setting. To reset an integer or boolean setting to OVN's default, set its key to null in
    O(external_ids).
  - Settings are checked against the version that C(ovn-controller --version) reports. An unsupported setting is written with a warning. The
    check is skipped if the program is not found, for example because it runs in a container.
  - Before writing, the module checks in the southbound database that no other host uses the same system ID or tunnel address. Two hosts
    with the same system ID would repeatedly claim each other's ports.
  - O(state=absent) removes the OVN settings from the host, except C(system-id) and C(hostname). Only the listed keys are removed from
    O(bridge_mappings), O(chassis_mac_mappings), O(cms_options), O(dynamic_routing_port_mapping), O(external_ids) and O(other_config). The
    integration bridge is deleted if this module or ovn-controller created it and no ports remain.
  - O(state=absent) also deletes the chassis from the southbound database, unless another host uses its name. Stop ovn-controller first, or
    it registers the chassis again.
  - If the southbound database is unreachable or rejects the deletion of the chassis, the module records this in
    C(external_ids:overlay_left) on the host. The next run with O(state=absent) retries the deletion.
requirements:
  - ovsdbapp (Python library), to wait until changes are applied
notes:
  - In OVN 23.03 and later, a key in O(external_ids) can end with a chassis name, so that several ovn-controller processes can share a host.
    For example, C(ovn-encap-ip-host1) overrides C(ovn-encap-ip) for the chassis C(host1). The module warns if such a key overrides an
    option of the task.
  - The task fails if the database given in O(sb_connection) or E(OVN_SB_DB) is unreachable. If only O(remote) is set, an unreachable
    database causes a warning.
author:
  - overlay.ovn contributors (@overlay-ovn)
extends_documentation_fragment:
  - overlay.ovn.attributes
  - overlay.ovn.attributes.open_vswitch_group
  - overlay.ovn.state
  - overlay.ovn.replace
  - overlay.ovn.append
  - overlay.ovn.open_vswitch
  - overlay.ovn.open_vswitch.owner
  - overlay.ovn.southbound.tls
options:
  system_id:
    description:
      - The name of the chassis, which must be unique among all hosts. Required unless the host already has a system ID.
      - To rename an existing chassis, remove the old chassis first or set O(force=true).
    type: str
  hostname:
    description:
      - The human-readable host name of the chassis.
    type: str
  remote:
    description:
      - The southbound database endpoints that ovn-controller connects to. Required unless they are already configured on the host.
    type: list
    elements: str
  remote_probe_interval:
    description:
      - The inactivity probe interval of the southbound database connection, in milliseconds. Use at least V(1000), or V(0) to disable
        probes.
      - OVN's default is V(5000). A higher value suits busy servers or many chassis. However, if a gateway crashes together with a
        database server, the failover can take twice this interval.
    type: int
  openflow_probe_interval:
    description:
      - The inactivity probe interval of the OpenFlow connection to the integration bridge, in seconds. Use at least V(5), or V(0) to
        disable probes.
      - Only OVN 23.09 and earlier use this setting.
    type: int
  monitor_all:
    description:
      - Whether ovn-controller monitors the whole southbound database instead of only the rows that this host needs. Monitoring everything
        uses more memory on the host but reduces the load on the database server.
      - OVN's default is V(false). Use V(true) if most hosts have instances in most networks.
    type: bool
  match_northd_version:
    description:
      - Whether ovn-controller stops processing database changes while its version differs from that of ovn-northd. This protects against
        upgrades in the wrong order. OVN's default is V(false).
    type: bool
  integration_bridge:
    description:
      - The name of the integration bridge, the Open vSwitch bridge that VMs and containers attach to. If the bridge does not exist, the
        module creates it with the settings that ovn-controller would use.
      - The default for a new chassis is C(br-int). Use the same name on all hosts. The bridge cannot be changed while NICs are attached.
    type: str
  datapath_type:
    description:
      - The datapath of the integration bridge, V(system) for the kernel or V(netdev) for userspace. An empty string selects OVN's default.
    type: str
    choices:
      - ''
      - system
      - netdev
  bridge_remote:
    description:
      - The OpenFlow management socket of the integration bridge that ovn-controller connects to. OVN's default is C(unix:BRIDGE.mgmt) in
        the Open vSwitch run directory.
      - Requires OVN 24.09 or later.
    type: str
  bridge_remote_probe_interval:
    description:
      - The inactivity probe interval of the connection to the integration bridge, in milliseconds. OVN's default is V(0), which disables
        probes.
      - Requires OVN 24.09 or later.
    type: int
  encap_type:
    description:
      - The encapsulation types for tunnels to other chassis. The default for a new chassis is V(geneve).
      - B(ACLs do not hold between hosts over VXLAN), so the module warns if the chassis has V(vxlan) without V(geneve). OVN prefers
        Geneve if both ends have it.
      - V(stt) requires OVN 25.03 or earlier.
    type: list
    elements: str
    choices:
      - geneve
      - vxlan
      - stt
  encap_ip:
    description:
      - The host's tunnel endpoint IP addresses, which other chassis connect to. Required unless they are already configured on the host.
    type: list
    elements: str
  encap_ip_default:
    description:
      - The default tunnel endpoint address if O(encap_ip) lists several. With an empty string, OVN chooses the address.
      - Requires OVN 24.09 or later.
    type: str
  encap_csum:
    description:
      - Whether other chassis use checksums in the tunnel packets that they send to this chassis. OVN's default is V(true).
    type: bool
  encap_tos:
    description:
      - The type of service (ToS) of tunnel packets. Use V(0) to V(255), V(inherit) to copy the value from the inner packet, or V(none),
        which is OVN's default.
    type: str
  encap_df_default:
    description:
      - Whether to set the Don't Fragment (DF) bit on tunnel packets. The Open vSwitch default is V(true).
      - Requires OVN 22.09 or later.
    type: bool
  set_local_ip:
    description:
      - Whether tunnels use O(encap_ip) as their source address, regardless of the host's routing table.
      - Only OVN 24.03 and earlier use this setting. Later releases always set the source address.
    type: bool
  enable_flow_based_tunnels:
    description:
      - Whether to use one shared tunnel port per encapsulation type instead of one per remote chassis. OVN's default is V(false).
      - Flow-based tunnels are experimental and do not support BFD, so gateway failover does not work.
      - Requires OVN 26.03 or later.
    type: bool
  transport_zones:
    description:
      - The transport zones (named groups of chassis) that this chassis belongs to. Tunnels are created only between chassis that share a
        zone. An empty list selects the default zone, which contains all chassis without zones.
    type: list
    elements: str
  is_interconn:
    description:
      - Whether the chassis is an interconnection gateway between OVN deployments. OVN's default is V(false).
    type: bool
  bridge_mappings:
    description:
      - A dictionary that maps physical network names to Open vSwitch bridges. It is merged with the existing mappings.
    type: dict
  chassis_mac_mappings:
    description:
      - A dictionary that maps physical network names to the MAC address that the chassis uses on each network. It is merged with the
        existing mappings.
    type: dict
  cms_options:
    description:
      - Options that the chassis publishes for a cloud management system such as OpenStack (C(ovn-cms-options)). They are merged with the
        options already set on the host.
      - Use the value V(true) for a flag that has no value, such as C(enable-chassis-as-gw).
    type: dict
  enable_lflow_cache:
    description:
      - Whether to enable the logical flow cache of ovn-controller. OVN's default is V(true).
    type: bool
  limit_lflow_cache:
    description:
      - The maximum number of entries in the logical flow cache. By default there is no limit.
    type: int
  memlimit_lflow_cache_kb:
    description:
      - The maximum size of the logical flow cache, in KB. By default there is no limit.
    type: int
  trim_limit_lflow_cache:
    description:
      - The number of entries that the logical flow cache must reach before ovn-controller starts releasing unused memory when the cache
        shrinks. OVN's default is V(10000).
    type: int
  trim_wmark_perc_lflow_cache:
    description:
      - The threshold for releasing unused memory, as a percentage (V(0) to V(100)) of the peak size of the logical flow cache.
        ovn-controller releases memory when the cache shrinks below the threshold. OVN's default is V(50).
    type: int
  trim_timeout_ms:
    description:
      - The idle time after which ovn-controller releases unused memory, in milliseconds. OVN's default is V(30000).
    type: int
  ofctrl_wait_before_clear:
    description:
      - The time that ovn-controller waits after starting before it clears the existing OpenFlow flows, in milliseconds. OVN's default is
        V(0).
      - Only OVN 25.03 and earlier use this setting. Later releases keep the existing flows until the new ones are ready.
    type: int
  garp_max_timeout_sec:
    description:
      - The maximum interval between gratuitous ARP announcements on physical networks, in seconds. With a nonzero value, OVN repeats the
        announcements indefinitely.
      - OVN's default is V(0), which sends only a few initial announcements. Keep it on gateways, because one that has lost the databases
        would continue to attract traffic after its evacuation.
      - Requires OVN 23.09 or later.
    type: int
  arp_nd_max_timeout_sec:
    description:
      - The maximum interval between the ARP or neighbor discovery requests that resolve an ECMP next hop, in seconds. By default OVN
        repeats the requests indefinitely, with exponential backoff.
      - Requires OVN 25.03 or later.
    type: int
  ct_zone_range:
    description:
      - The range of connection tracking zones that ovn-controller may use, as V(MIN-MAX) with values from V(1) to V(65535). By default all
        zones are available.
      - Requires OVN 24.09 or later.
    type: str
  dynamic_routing_port_mapping:
    description:
      - The host interfaces on which OVN learns dynamic routes. Each key is the C(dynamic-routing-port-name) of a router port, and each
        value is an interface name. The dictionary is merged with the existing mappings.
      - Requires OVN 25.03 or later.
    type: dict
  cleanup_on_exit:
    description:
      - Whether ovn-controller deletes its chassis from the southbound database when it exits. OVN's default is V(true). An exit with
        C(--restart) always keeps the chassis.
      - Requires OVN 25.09 or later.
    type: bool
  evpn_vxlan_ports:
    description:
      - The destination UDP ports of EVPN VXLAN tunnels.
      - Requires OVN 25.09 or later.
    type: list
    elements: str
  evpn_local_ip:
    description:
      - The source IP addresses of EVPN tunnels. Write each item as C(ADDRESS). To use an address for only one VXLAN network, write
        C(VNI-ADDRESS).
      - Requires OVN 25.09 or later. More than one address requires OVN 26.03 or later.
    type: list
    elements: str
  hw_offload:
    description:
      - Whether Open vSwitch offloads flows to network adapters that support hardware offload (C(other_config:hw-offload)). The Open vSwitch
        default is V(false).
      - A change takes effect when ovs-vswitchd restarts, see RV(restart_needed). The module does not restart the daemon, because that
        interrupts traffic.
    type: bool
  vlan_limit:
    description:
      - The maximum number of VLAN tags that Open vSwitch matches in a packet (C(other_config:vlan-limit)).
      - V(0) selects the supported maximum, which stacked VLANs (QinQ) require. ovn-controller sets V(0) when it starts.
    type: int
  external_ids:
    description:
      - Additional keys for the C(external_ids) column of the host's Open_vSwitch table. They are merged with the existing keys. A null
        value deletes a key, even one that has its own module option.
      - The module warns about unknown C(ovn-*) keys and keys that look misspelled, but still stores them.
    type: dict
  other_config:
    description:
      - Additional settings for the C(other_config) column of the host's Open_vSwitch table. They are merged with the existing keys, and a
        null value deletes a key. The module warns about keys that look misspelled, but still stores them.
    type: dict
  force:
    description:
      - Whether to allow renaming the chassis, or reusing the system ID or tunnel address of another chassis.
      - The conflicting chassis is deleted from the southbound database, but registers again if its host is still running.
      - With O(state=absent), V(true) removes the host's OVN settings even if the host has no usable southbound database address
        (C(ovn-remote)).
    type: bool
    default: false
  rbac:
    description:
      - Whether the southbound database uses role-based access control (RBAC), which lets a host modify only its own chassis record.
      - With V(true), the module cannot delete a conflicting chassis record, such as an old one with this host's tunnel address. It returns
        such a record in RV(stale) and skips waiting for the host to register.
    type: bool
    default: false
  system_id_file:
    description:
      - The file from which the Open vSwitch service reads the system ID at startup, overriding the value in the database.
      - The module keeps the file in sync with the system ID if its directory exists. The file must not be a symbolic link.
    type: path
    default: /etc/openvswitch/system-id.conf
  sb_connection:
    description:
      - The southbound database endpoints. The module uses them to check whether another chassis has this host's system ID or tunnel
        address.
      - The default is the comma-separated list in the environment variable E(OVN_SB_DB). If that variable is not set, O(remote) is used.
    type: list
    elements: str
  wait:
    description:
      - Whether to wait until ovn-controller has registered the chassis in the southbound database.
    type: bool
    default: false
  wait_timeout:
    description:
      - The maximum time to wait for the chassis to register, in seconds.
    type: int
    default: 60
seealso:
  - module: overlay.ovn.uplink
  - module: overlay.ovn.bridge_mapping
  - module: overlay.ovn.chassis_info
  - name: ovn-controller(8)
    description: Reference for the ovn-controller configuration keys.
    link: https://www.ovn.org/support/dist-docs/ovn-controller.8.html
"""

EXAMPLES = r"""
- name: Configure the host as a chassis and wait for it to register
  overlay.ovn.chassis:
    system_id: "{{ inventory_hostname }}"
    remote:
      - tcp:198.18.0.11:6642
    encap_ip:
      - 198.18.0.21
    wait: true

- name: Mark the chassis as a gateway and map physnet1 to br-ex
  overlay.ovn.chassis:
    cms_options:
      enable-chassis-as-gw: true
    bridge_mappings:
      physnet1: br-ex

- name: Configure two tunnel endpoints and tune ovn-controller
  overlay.ovn.chassis:
    encap_ip:
      - 198.18.0.21
      - 198.18.64.21
    encap_ip_default: 198.18.0.21
    monitor_all: true

- name: Replace all bridge mappings
  overlay.ovn.chassis:
    bridge_mappings:
      physnet1: br-ex
    replace: true

- name: Enable hardware offload
  overlay.ovn.chassis:
    hw_offload: true
  register: offload

- name: Restart Open vSwitch to apply hardware offload
  ansible.builtin.service:
    name: openvswitch-switch
    state: restarted
  when: offload.restart_needed

- name: Remove the host from OVN
  overlay.ovn.chassis:
    state: absent
"""

RETURN = r"""
commands:
  description: The equivalent shell commands for the change, such as C(ovs-vsctl) and C(ip). Empty if nothing changes.
  returned: unless O(report_rows=0)
  type: list
  elements: str
  sample: ["ovs-vsctl \\", "  -- set Bridge 7d0c 'fail_mode=\"secure\"'"]
diff:
  description: The before and after values of each changed database row and host interface. In check mode, it shows what would change.
  returned: unless O(report_rows=0)
  type: list
  elements: dict
  sample: [{"before_header": "Bridge br-ex", "after_header": "Bridge br-ex", "before": {}, "after": {"name": "br-ex"}}]
plan:
  description:
    - Summary of the database rows and host interfaces that the task creates (C(add)), updates (C(change)) and deletes (C(destroy)). In
      check mode, it shows what would change.
    - The key C(kinds) counts the changes for each type of object. The key C(names) lists the names of the affected objects, up to 20 for
      each action. The key C(text) is a one-line summary.
  returned: success
  type: dict
  sample:
    add: 1
    change: 0
    destroy: 0
    kinds: {Bridge: {add: 1}}
    names: {add: ["Bridge br-ex"], change: [], destroy: []}
    text: "Plan: 1 to add, 0 to change, 0 to destroy (add Bridge br-ex)."
ovn_version:
  description: The version of ovn-controller on the host. Null if the program is not found.
  returned: when O(state=present)
  type: str
  sample: 25.03.0
replaced:
  description:
    - The names of the chassis that this host replaced. The list includes the host's previous system ID after a rename, and any conflicting
      chassis that O(force=true) deleted.
  returned: when O(state=present)
  type: list
  elements: str
  sample: []
registered:
  description: Whether the task found the chassis, with its tunnel addresses, in the southbound database.
  returned: when O(state=present)
  type: bool
stale:
  description:
    - The southbound chassis records that conflict with this host and that it may not delete itself (O(rbac=true)). Delete them with
      M(overlay.ovn.chassis_removal) so that the host can register.
  returned: when O(state=present)
  type: list
  elements: str
  sample: []
restart_needed:
  description: Whether ovs-vswitchd must be restarted for the changes to take effect.
  returned: when O(state=present)
  type: bool
  sample: false
system_id:
  description: The system ID (name) of the chassis.
  returned: success
  type: str
  sample: host1
uplinks:
  description: The names of the uplinks for which M(overlay.ovn.uplink) created a bridge on the host.
  returned: when O(state=present)
  type: list
  elements: str
  sample: [UPLINK]
"""

from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, run_module
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.chassis import ARGUMENTS, run_chassis

TASK = Task(ARGUMENTS, run_chassis)


def main() -> None:
    run_module(TASK)


if __name__ == "__main__":
    main()
