# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The northbound settings that OVN introduced after 22.03.0 without a change of the schema.

"24.03.8 25.03.3" stands for 25.03.3 and all later releases, and for a backport to the 24.03 branch. tests/tools/ovn_keys.py extracts the
releases of keys and fields from OVN's source. New kinds of values are found only in OVN's NEWS file.
"""

from __future__ import annotations

from typing import NamedTuple

# An older release ignores these keys, unless NEW_VALUES says otherwise.
NEW_KEYS = {
    "22.03.2": "next_server qos_min_rate",
    "22.06": "default_acl_drop neighbor_responder",
    "22.06.1": "activation-strategy",
    "22.09": "install_ls_lb_from_router localnet_learn_fdb mac_binding_age_threshold mac_binding_removal_limit",
    "22.12": "address-family affinity_timeout debug_drop_collector_set debug_drop_domain_id ovn-owned template",
    "23.03": "ct_flush northd_trim_timeout",
    "23.06": "broadcast-arps-to-all-routers ic_probe_interval nbctl_probe_interval use_common_zone",
    "23.09": "fdb_age_threshold fdb_removal_limit fqdn northd-backoff-interval-ms",
    "24.03": "enable_router_port_acl ignore_chassis_features mark",
    "24.03.6": "centralize_routing",
    "24.03.8": "disable_garp_rarp",
    "24.03.8 25.03.3 25.09.3": "acl_ct_translation",
    "24.09": """always_tunnel ct-zone-limit dhcp_relay_port disable_arp_nd_rsp force_fdb_lookup ic-route-denylist pkt_clone_type
        routing-protocol-redirect routing-protocols vxlan_mode""",
    "25.03": """ct-commit-all dynamic-routing dynamic-routing-maintain-vrf dynamic-routing-port-name dynamic-routing-redistribute
        dynamic-routing-vrf-name ecmp_nexthop_monitor_enable
        ic-route-filter-tag ic-route-tag ic-vxlan_mode persist-established use_stateless_nat""",
    "25.03.2": "dynamic-routing-redistribute-local-only",
    "25.03.2 25.09.1": "dynamic-routing-vrf-id",
    "25.09": """dynamic-routing-fdb-prefer-local dynamic-routing-vni enable-stateless-acl-with-lb enable_chassis_nb_cfg_update
        exclude-router-ips-from-garp ic-route-adv-lb ic-route-filter-adv ic-route-filter-learn ic-route-learn-lb""",
    "26.03": """distributed dynamic-routing-advertise-ifname dynamic-routing-arp-prefer-local dynamic-routing-bridge-ifname
        dynamic-routing-no-learning dynamic-routing-v4-prefix-nexthop dynamic-routing-v6-prefix-nexthop dynamic-routing-vxlan-ifname
        ic-route-deny-adv ic-route-deny-learn interconn-tr is-nf lsp_learn_fdb nf-linked-port receive_multicast svc_monitor_ip
        svc_monitor_ip_dst svc_monitor_mac_dst""",
}
FORMER_NAMES = {"ic-route-denylist": "ic-route-blacklist"}
# An older release cannot parse a match with one of these fields.
NEW_FIELDS = {
    "22.03.1": "ct_mark.blocked ct_mark.ecmp_reply_port ct_mark.natted",
    "22.03.3 22.09.2": "ct_mark.force_snat ct_mark.skip_snat",
    "22.03.8 24.03.5 24.09.2": "flags.from_ctrl",
    "22.12": "rarp rarp.op rarp.sha rarp.spa rarp.tha rarp.tpa",
    "23.03.3 23.06.3 23.09.1": "flags.localnet",
    "23.09.2": "flags.icmp_snat flags.tunnel_rx",
    "23.09.6 24.03.4": "nd_ns_mcast",
    "24.09": "ct_label.obs_point_id ct_label.obs_unused ct_mark.obs_collector_id ct_mark.obs_stage",
    "25.03": "ct_mark.allow_established",
}


class NewValue(NamedTuple):
    """The values of a column, or of a key in it, that match a regular expression. `effect` is what an older release does with them."""

    table: str
    column: str
    key: str
    pattern: str
    since: str
    effect: str
    remedy: str = "remove the value"
    # False if an older release only ignores the value.
    misread: bool = True
    # The option of a network resource that produces the value, and the remedy for it.
    resource_option: tuple[str, str] | None = None
    # Whether a network resource only gets a warning, because it can work without the value.
    optional_for_resources: bool = False
    # Whether the rule applies only to rows whose cidr is an IPv6 subnet.
    ipv6_only: bool = False


PORT = "Logical_Switch_Port"
IGNORED, NO_DHCP = "ignores it", "would answer no DHCP request with these options"
L2PROXY = ("l2proxy", "set l2proxy: dnat_and_snat on the network")
NEW_VALUES = (
    NewValue(
        PORT,
        "options",
        "requested-chassis",
        ".*,.*",
        "22.06",
        "would read the list as one chassis name and disconnect the port",
        "name one chassis",
        resource_option=("migrate_to", "remove this option and change requested_chassis after the migration"),
    ),
    NewValue(
        PORT, "options", "activation-strategy", r"^(?!rarp$).+", "25.09", "would activate the port without waiting for a packet", "use rarp"
    ),
    NewValue(
        PORT, "options", "arp_proxy", r"^\w\w(?::\w\w){5}(?= )", "23.06", "would answer for none of the addresses", "remove the MAC address"
    ),
    NewValue(
        PORT,
        "options",
        "arp_proxy",
        r"(?<!\S)[\d.]+/(?!32)\d+",
        "23.06",
        "would answer only for the first address of the subnet",
        "list single addresses",
        resource_option=L2PROXY,
        optional_for_resources=True,
    ),
    NewValue(
        PORT, "options", "arp_proxy", r"\S*:\S*", "23.06", "does not answer for IPv6 addresses", misread=False, resource_option=L2PROXY
    ),
    NewValue(
        PORT,
        "port_security",
        "",
        "VRRPv3.*",
        "24.03.8 25.03.3 25.09.3",
        "would discard the whole entry",
        "list the virtual MAC address instead",
    ),
    NewValue(PORT, "type", "", "^switch$", "25.03", "would not connect the switches", "connect them through a router"),
    NewValue("Logical_Switch", "other_config", "dynamic-routing-redistribute", ".*,.*", "26.03", "would advertise nothing", "use fdb"),
    NewValue("Logical_Switch", "other_config", "dynamic-routing-redistribute", "^ip$", "26.03", IGNORED, misread=False),
    NewValue("Logical_Switch", "other_config", "dynamic-routing-redistribute", "^fdb$", "25.09", IGNORED, misread=False),
    NewValue("Logical_Router", "options", "mac_binding_age_threshold", ".*[:;].*", "24.03", "would disable aging", "use one number"),
    NewValue("Logical_Router", "options", "disable_garp_rarp", "true", "24.03.8 25.03.3 25.09.1", IGNORED, misread=False),
    NewValue("Logical_Router_Port", "options", "requested-chassis", ".+", "25.03", IGNORED, misread=False),
    NewValue("Load_Balancer", "options", "neighbor_responder", "none", "22.12", "would answer ARP requests for the VIPs"),
    NewValue(
        "Load_Balancer",
        "options",
        "neighbor_responder",
        "all",
        "22.06",
        "does not answer ARP requests for a VIP outside the router's subnets",
        misread=False,
    ),
    NewValue(
        "Load_Balancer", "options", "template", "true", "22.12", "would discard the VIPs that have variables", "use literal addresses"
    ),
    NewValue("DHCP_Options", "options", "next_server", ".+", "22.03.2", NO_DHCP),
    NewValue("DHCP_Options", "options", "bootfile_name", ".+", "23.06", NO_DHCP, ipv6_only=True),
    NewValue("DHCP_Options", "options", "bootfile_name_alt", ".+", "23.06", NO_DHCP, ipv6_only=True),
    NewValue("DHCP_Options", "options", "fqdn", ".+", "23.09", NO_DHCP),
    NewValue("Copp", "meters", "dhcpv4-relay", ".+", "25.09", IGNORED, misread=False),
    # The first alternative skips the names of ports.
    *(
        NewValue(
            table,
            "match",
            "",
            rf'"[^"]*"|(?<![\w.$@^])({"|".join(fields.replace(".", "[.]").split())})(?![\w.])',
            since,
            "would discard the whole rule",
            "remove the field",
        )
        for table in ("ACL", "Logical_Router_Policy", "NAT", "QoS")
        for since, fields in NEW_FIELDS.items()
    ),
)
