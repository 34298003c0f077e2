# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Provider networks: one switch that a localnet port joins to the physical network of an uplink, on every chassis."""

from __future__ import annotations

from dataclasses import replace

from ...errors import sure
from ...model import northbound as nb
from ...model.edits import Default, Merge
from ...model.marks import TRUNK_MARK
from ...model.rows import Row, row
from ..acl.default_actions import has_filters
from ..acl.selectors import FROM_PORT, TO_PORT, within
from ..base.reading import Reading
from ..base.refs import derived_marks, network_marks, refs_of
from ..state.document import Document, Network
from ..state.settings import ETHERNET_MTU, Settings, Side
from .baseline import BASELINE_PRIORITY, LINK_PROTOCOLS, client_requests
from .shared_switch import localnet_port

# The prefixes of the unsupported options, with the alternative.
UNSUPPORTED = {
    ("ipv4_address", "ipv6_address"): "The uplink defines the subnets.",
    ("ipv4_dhcp_", "ipv6_dhcp_", "dns_ipv4_mapped"): "Configure the DHCP and DNS servers of the physical network instead.",
    ("chassis",): "Traffic leaves through each instance's own host.",
    ("bridge_multicast_",): "All instances receive the multicasts that their ACLs allow.",
    ("bridge_external_interfaces", "tunnels"): "It could form a loop, so connect other machines to the physical network instead.",
    ("ipv4_nat", "ipv6_nat", "ipv4_l3only", "ipv6_l3only", "l2proxy", "allow_direct_routing", "bridge_hwaddr", "volatile_"): (
        "For a router, create a separate network with the option 'network'."
    ),
}

DHCP_REPLIES = "(ip4 && udp.src == 67 && udp.dst == 68) || (ip6 && udp.src == 547 && udp.dst == 546)"
BASELINE = (
    (FROM_PORT, BASELINE_PRIORITY, LINK_PROTOCOLS, "allow-related"),
    (TO_PORT, BASELINE_PRIORITY, f"{LINK_PROTOCOLS} || {DHCP_REPLIES}", "allow"),
    # A reject rule answers a broadcast or multicast from the group's address.
    (TO_PORT, 32767, "eth.src[40]", "drop"),
)
# Until a learned MAC address expires, the NIC cannot reach it on another machine. Learning it again loses no packet.
FDB_AGING = {"fdb_age_threshold": Default("30")}


def as_provider(settings: Settings, reading: Reading) -> Settings:
    """Return the parsed settings as those of a provider network, and record an error for each option that it cannot have."""
    _check_options(reading)
    uplink = settings.uplink
    if uplink and uplink.options.get("managed"):
        reading.fault(
            "provider",
            f"uplink {uplink.name} is a managed bridge, which is not a physical network. Use another uplink, or the option 'network'.",
        )
    limit = uplink.options.get("mtu") if uplink else None
    mtu = settings.mtu if reading.get("bridge_mtu") else min(ETHERNET_MTU, limit or ETHERNET_MTU)
    if limit and mtu > limit:
        reading.fault("bridge_mtu", f"{mtu} exceeds the MTU {limit} of the uplink. Lower it, or raise the uplink's mtu.")
    return replace(
        settings,
        provider=uplink,
        uplink=None,
        sides={version: Side(version, None, dhcp=False, nat=False) for version in (4, 6)},
        auto=frozenset(),
        mtu=mtu,
        dns_mode="none",
        search=settings.search if reading.get("dns_search") or reading.get("dns_domain") else (),
    )


def _check_options(reading: Reading) -> None:
    def reject(option: str, alternative: str) -> None:
        reading.fault(option, f"{reading.get(option)!r} cannot be combined with the option provider. Remove it. {alternative}")

    if reading.get("network") not in (None, "", "none"):
        reject("network", "For a router, create a separate network on the same uplink.")
    if reading.get("flavor") == "incus":
        reject("flavor", "The network's ACLs can still have that flavor.")
    for prefixes, alternative in UNSUPPORTED.items():
        for option, value in reading.options.items():
            if value and option.startswith(prefixes):
                reject(option, alternative)


def check_provider(settings: Settings, document: Document, reading: Reading) -> None:
    """Record an error if any network changes its provider."""
    former, provider = document.former_network(settings.identity), reading.get("provider") or None
    before = former and former.options.get("provider") or None
    exists = former or settings.names.internal_router_port in document.observed.ports
    if exists and provider != before:
        reading.fault(
            "provider",
            f"cannot change from {before or 'unset'} to {provider or 'unset'}, because the instances would keep addresses of the "
            "wrong network. Create a network with another name, and move the NICs to it.",
        )


def provider_rows(network: Network, document: Document) -> list[Row]:
    """Return the localnet port, the baseline rules and what a promiscuous NIC needs. A network without ACLs tracks no connections."""
    names, switch, uplink = network.names, refs_of(network.names).internal_switch, sure(network.settings.provider)
    requests = client_requests(network.settings.instance_subnet(4))
    rules = [*BASELINE, (FROM_PORT, BASELINE_PRIORITY, requests, "allow-related")] if has_filters(network, document) else []
    stored, is_promiscuous = document.observed.internal_switches.get(names.internal_switch), has_promiscuous_nic(network, document)
    trunk = "true" if is_promiscuous and uplink.tagged_vlans else None
    # This key outlasts the option, because OVN keeps the learned addresses of a port until they expire or the port is deleted.
    config = document.observed.supported(FDB_AGING if is_promiscuous else {})
    if trunk or stored and stored.is_trunk:
        config["vlan-passthru"] = trunk
    if trunk:
        # OVN accepts a tracked reply before any ACL, so the frames of other VLANs must not be tracked.
        closed = _other_vlans(uplink.tagged_vlans)
        rules += [(FROM_PORT, 32767, closed, "drop"), (FROM_PORT, 1, closed, "allow-stateless")]
    return [
        localnet_port(switch, uplink, network_marks(names)),
        Row(switch, {"other_config": Merge(config), "external_ids": Merge({TRUNK_MARK: trunk})}),
        *(
            row(nb.ACL, (stage, priority, match, None), {"action": action, "external_ids": derived_marks(names)}, parent=switch)
            for stage, priority, match, action in rules
        ),
    ]


def has_promiscuous_nic(network: Network, document: Document) -> bool:
    return any(nic.promiscuous for nic in document.nics_of(network.name))


def _other_vlans(vlans: set[int]) -> str:
    """Match the frames whose outer tag is not in `vlans`, and those with more tags than Open vSwitch parses, which hide IP from the ACLs.

    The uplink's Linux bridge is not enough. It does not see frames between two NICs of one host, and it exposes the inner tag of a frame
    whose outer tag is 0 or the untagged VLAN.
    """
    bounds = sorted({-1, *vlans, 4096})
    gaps = [within("vlan.vid", str(low + 1), str(high - 1)) for low, high in zip(bounds, bounds[1:]) if high - low > 1]
    return " || ".join([*gaps, "eth.type == {0x8100, 0x88a8}"])
