# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect settings that the server's OVN release does not support. The northbound schema version identifies the release."""

from __future__ import annotations

from collections.abc import Iterator

from ..errors import Fault
from ..ovsdb.schema import Schema
from ..reconcile.state.change import Plan

SCHEMA_VERSIONS = {
    "22.06": (6, 3, 0), "22.09": (6, 3, 0), "22.12": (7, 0, 0), "23.03": (7, 0, 0), "23.06": (7, 0, 4),
    "23.09": (7, 1, 0), "24.03": (7, 3, 0), "24.09": (7, 6, 0), "25.03": (7, 11, 0), "25.09": (7, 12, 0), "26.03": (7, 18, 0),
}
# Each key is listed under the oldest release branch whose source contains it, so that a backport causes no false warning.
NEW_KEYS = {
    "22.06": "activation-strategy default_acl_drop neighbor_responder",
    "22.09": "install_ls_lb_from_router localnet_learn_fdb mac_binding_age_threshold mac_binding_removal_limit",
    "22.12": "address-family affinity_timeout debug_drop_collector_set debug_drop_domain_id ovn-owned template",
    "23.03": "ct_flush northd_trim_timeout",
    "23.06": "broadcast-arps-to-all-routers ic_probe_interval nbctl_probe_interval use_common_zone",
    "23.09": "fdb_age_threshold fdb_removal_limit fqdn northd-backoff-interval-ms",
    "24.03": "acl_ct_translation centralize_routing disable_garp_rarp enable_router_port_acl ignore_chassis_features",
    "24.09": """always_tunnel ct-zone-limit dhcp_relay_port disable_arp_nd_rsp force_fdb_lookup ic-route-denylist pkt_clone_type
        routing-protocol-redirect routing-protocols vxlan_mode""",
    "25.03": """ct-commit-all dynamic-routing dynamic-routing-maintain-vrf dynamic-routing-port-name dynamic-routing-redistribute
        dynamic-routing-redistribute-local-only dynamic-routing-vrf-id dynamic-routing-vrf-name ecmp_nexthop_monitor_enable
        ic-route-filter-tag ic-route-tag ic-vxlan_mode persist-established use_stateless_nat""",
    "25.09": """dynamic-routing-fdb-prefer-local dynamic-routing-vni enable-stateless-acl-with-lb enable_chassis_nb_cfg_update
        exclude-router-ips-from-garp ic-route-adv-lb ic-route-filter-adv ic-route-filter-learn ic-route-learn-lb""",
    "26.03": """distributed dynamic-routing-advertise-ifname dynamic-routing-arp-prefer-local dynamic-routing-bridge-ifname
        dynamic-routing-no-learning dynamic-routing-v4-prefix-nexthop dynamic-routing-v6-prefix-nexthop dynamic-routing-vxlan-ifname
        ic-route-deny-adv ic-route-deny-learn interconn-tr is-nf lsp_learn_fdb nf-linked-port receive_multicast svc_monitor_ip
        svc_monitor_ip_dst svc_monitor_mac_dst""",
}
FORMER_NAMES = {"ic-route-denylist": "ic-route-blacklist"}


def is_older(schema: Schema, release: str) -> bool:
    """Return whether the northbound schema predates an OVN release. A schema without a version is assumed to be current."""
    return bool(schema.version) and tuple(map(int, schema.version.split("."))) < SCHEMA_VERSIONS[release]


def unsupported_keys(plan: Plan, schema: Schema) -> Iterator[Fault]:
    """Yield a warning for each key that the plan sets and that the server's release ignores."""
    missing = {key: release for release, keys in NEW_KEYS.items() if is_older(schema, release) for key in keys.split()}
    for change in plan.changes if missing else ():
        for name, option in change.row.ref.table.keyed.items() if change.row and change.action != "delete" else ():
            column = change.columns.get(name)
            for key in sorted(missing.keys() & column.new.keys() - column.old.keys()) if column else ():
                remedy = f"Use {FORMER_NAMES[key]} with this release." if key in FORMER_NAMES else "Upgrade OVN or remove the key."
                yield change.wanted.fault(
                    option.name,
                    f"key {key!r}: needs OVN {missing[key]} or newer; this server (schema {schema.version}) ignores it. {remedy}",
                )
