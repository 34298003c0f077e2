# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Translate the variables of the bgp role into options of the bgp_speaker module."""

from __future__ import annotations

import difflib
from collections.abc import Iterator, Mapping
from contextlib import suppress
from ipaddress import ip_network
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.bgp.settings import Parser, Speaker
from ansible_collections.overlay.ovn.plugins.module_utils.input.normalize import OMIT, PLAIN
from ansible_collections.overlay.ovn.plugins.module_utils.model.spelling import fold
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import names
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.uplinks import host_uplinks

from ...inventory.role_input import resource_list
from .keys import NEXT_HOPS, OPTION, bgp_keys

PEER_OPTIONS = ("name", "address", "asn", "password", "holdtime")


def speaker_settings(uplinks: list[Any], host: Mapping[str, Any]) -> Speaker:
    """Return the BGP settings of a host, or raise InvalidInput. `uplinks` is ovn_uplinks, and `host` has the host's own values."""
    canonical, faults = resource_list(uplinks, "ovn_uplinks")
    if faults:
        raise InvalidInput(faults)
    sources = names(host.get("source_addresses"))
    addresses = [each for each in (*sources, *host["addresses"]) if each]
    parser, peers, bridges = Parser(), [], []
    for index, uplink in enumerate(canonical):
        path = f"ovn_uplinks[{index}]"
        if not (isinstance(uplinks[index], Mapping) and host_uplinks([uplink], host.get("parents"), all_go=False)):
            continue
        own = [
            (where, {**_peer_options(where, peer, parser.faults), "uplinks": [uplink["name"]]})
            for where, peer in _peers(path, uplinks[index], parser.faults)
        ]
        peers += own
        if own and uplink.get("managed") and sum(len(host_uplinks([uplink], each, all_go=False)) for each in host["gateway_parents"]) > 1:
            parser.faults.append(
                Fault(
                    f"{path}.{OPTION}",
                    (
                        f"the managed bridge {uplink['name']} exists separately on several gateway hosts, so BGP peers cannot tell which host "
                        "serves a network. Use one gateway host, or a physical uplink."
                    ),
                )
            )
        managed = bool(uplink.get("managed"))
        if own and ((next_hops := list(_next_hops(path, uplinks[index], addresses if managed else [], parser))) or managed):
            prefixes = list(bridge_prefixes(uplink)) if managed else []
            bridges.append({"uplink": uplink["name"], "next_hops": next_hops, "prefixes": prefixes, "managed": managed})
    router_id = host.get("router_id") or _first(addresses, 4)
    return parser.speaker(
        {"asn": host.get("asn"), "router_id": router_id, "source_addresses": sources, "bridges": bridges}, peers, "ovn_bgp_"
    )


def peer_addresses(uplinks: list[Any], parents: Mapping[str, Any] | None) -> list[str]:
    """Return the addresses of a host's peers, without reading their passwords. speaker_settings() reports invalid input."""
    parser = Parser()
    addresses: set[str] = set()
    for given, uplink in zip(uplinks, resource_list(uplinks, "ovn_uplinks")[0]):
        if isinstance(given, Mapping) and host_uplinks([uplink], parents, all_go=False):
            for path, peer in _peers("", given, []):
                addresses.update(parser.address(path, peer[key]) for key in peer if fold(key) == "address")
    return sorted(addresses - {""})


def _first(addresses: list[str], version: int) -> str | None:
    return next((each for each in addresses if (":" in each) == (version == 6) and not each.startswith("fe80:")), None)


def _next_hops(path: str, uplink: Mapping[str, Any], defaults: list[str], parser: Parser) -> Iterator[str]:
    """Yield the next hops that replace the router addresses of an uplink's networks."""
    given = {fold(key): options[key] for options, key in bgp_keys(uplink)}
    for version, option in NEXT_HOPS.items():
        value = given.get(option) or _first(defaults, version)
        if value and (address := parser.address(f"{path}.{option}", value, version)):
            yield address


def bridge_prefixes(uplink: Mapping[str, Any]) -> Iterator[str]:
    """Yield the subnets without NAT and the NAT addresses of a bridge."""
    for family in ("ipv4", "ipv6"):
        # The value can be missing or "none". The uplink role reports invalid addresses.
        with suppress(ValueError):
            yield str(
                ip_network(uplink.get(f"{family}_nat_address" if uplink.get(f"{family}_nat") else f"{family}_address", ""), strict=False)
            )


def _peers(path: str, uplink: Mapping[str, Any], faults: list[Fault]) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield the option path and the options of each peer of an uplink."""
    named: dict[str, dict[str, Any]] = {}
    for options, key in bgp_keys(uplink, OPTION):
        value = options[key]
        if fold(key) != OPTION:
            name, _separator, option = key[len(OPTION) + 1 :].rpartition("." if "." in key else "_")
            # Without a space after the colon, YAML reads the value as part of the key.
            named.setdefault(name.partition(":")[0], {})[option] = value
        elif isinstance(value, list) and all(isinstance(peer, Mapping) for peer in value):
            yield from ((f"{path}.{OPTION}[{index}]", peer) for index, peer in enumerate(value))
        elif value:
            faults.append(Fault(f"{path}.{OPTION}", "must be a list of dictionaries, such as [{address: 198.18.0.1, asn: 65001}]."))
    yield from ((f"{path}.bgp.peers.{name}", peer) for name, peer in named.items())


def _peer_options(path: str, peer: Mapping[str, Any], faults: list[Fault]) -> dict[str, Any]:
    """Return the options of a peer with canonical names, and with Ansible Vault strings decrypted."""
    options = {}
    for position, (key, value) in enumerate(peer.items(), 1):
        name = fold(key).replace("_", "")
        if name not in PEER_OPTIONS:
            # The key is not shown, because YAML reads part of an unquoted password as a key if the password contains a comma.
            similar = difflib.get_close_matches(name[:10], PEER_OPTIONS, 1)
            remedy = f"Did you mean {similar[0]}?" if similar else f"The options are {', '.join(PEER_OPTIONS)}."
            faults.append(Fault(path, f"option number {position} of this BGP peer is unknown. {remedy}"))
        elif not str(value).startswith(OMIT):
            options[name] = value if isinstance(value, PLAIN) else str(value)
    return options
