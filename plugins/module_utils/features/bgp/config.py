# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build, parse and compare configurations of FRR's bgpd. No I/O.

Each peer has its own BGP view, which is a separate routing table. A peer therefore receives only the prefixes of its uplinks, never a
route of another peer. Each next hop has a route map, so adding or removing a prefix changes no peer setting and resets no session.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field

from .settings import Peer, Routes, Speaker

FAMILIES = ("ipv4", "ipv6")
REJECT_ALL = "reject-all"
# FRR releases differ in which of these they print, so they are not compared with the running configuration.
VIEW_DEFAULTS = (
    "no bgp ebgp-requires-policy",
    "no bgp network import-check",
    "bgp graceful-restart",
    "bgp graceful-restart preserve-fw-state",
)
REVERTED = ("bgp shutdown", "aggregate-address ")
COMPARED = ("neighbor ", "bgp router-id ", *REVERTED)


@dataclass
class View:
    """The configuration for one peer."""

    asn: int
    # Pairs of an address family and a command. The family is empty for commands that apply to the whole session.
    settings: list[tuple[str, str]] = field(default_factory=list, repr=False)
    # The route map of each prefix.
    prefixes: dict[str, str] = field(default_factory=dict)

    def has_session_of(self, other: View | None) -> bool:
        """Return whether two views differ at most in their prefixes."""
        return other is not None and (self.asn, set(self.settings)) == (other.asn, set(other.settings))


@dataclass
class Config:
    """The commands of each route map by its name, and the views by peer address."""

    route_maps: dict[str, list[str]] = field(default_factory=dict)
    views: dict[str, View] = field(default_factory=dict)
    # FRR 10.3 cannot delete a view, so the view of a removed peer stays empty until the daemon restarts.
    empty_views: dict[str, View] = field(default_factory=dict)

    def text(self) -> str:
        """Return the content of a configuration file."""
        return "".join(f"{line}\n" for line in commands(Config(), self))


def build(speaker: Speaker, routes: Routes) -> Config:
    """Return the configuration that announces the routes of each uplink to the uplink's peers."""
    config = Config({REJECT_ALL: [f"route-map {REJECT_ALL} deny 10"]})
    routes = _with_bridges(speaker, routes)
    for peer in speaker.peers:
        view = config.views[peer.address] = View(speaker.asn, list(_settings(speaker, peer)))
        next_hops = {prefix: next_hop for uplink in reversed(peer.uplinks) for prefix, next_hop in routes.get(uplink, {}).items()}
        for prefix, next_hop in next_hops.items():
            name = view.prefixes[prefix] = f"via-{next_hop}"
            attribute = "ipv6 next-hop global" if _family(next_hop) == "ipv6" else "ip next-hop"
            config.route_maps[name] = [f"route-map {name} permit 10", f" set {attribute} {next_hop}"]
    return config


def _with_bridges(speaker: Speaker, routes: Routes) -> Routes:
    return {**routes, **{bridge.uplink: bridge.routes(routes[bridge.uplink]) for bridge in speaker.bridges if bridge.uplink in routes}}


def missing_families(speaker: Speaker, routes: Routes, negotiated: Mapping[str, Collection[str]]) -> Iterator[dict[str, str]]:
    """Yield each uplink and address family with prefixes that no peer can receive. `negotiated` has the families of each established session."""
    for uplink, prefixes in sorted(_with_bridges(speaker, routes).items()):
        if sessions := [negotiated[peer.address] for peer in speaker.peers if uplink in peer.uplinks and peer.address in negotiated]:
            yield from ({"uplink": uplink, "family": family} for family in sorted(set(map(_family, prefixes)).difference(*sessions)))


def _settings(speaker: Speaker, peer: Peer) -> Iterator[tuple[str, str]]:
    neighbor = f"neighbor {peer.address}"
    yield "", f"bgp router-id {speaker.router_id}"
    yield "", f"{neighbor} remote-as {peer.asn}"
    if peer.password:
        yield "", f"{neighbor} password {peer.password}"
    if peer.asn != speaker.asn:
        yield "", f"{neighbor} ebgp-multihop"
    yield from (("", f"{neighbor} update-source {each}") for each in speaker.source_addresses if _family(each) == _family(peer.address))
    if peer.holdtime:
        yield "", f"{neighbor} timers {peer.holdtime // 3} {peer.holdtime}"
    yield "", f"{neighbor} timers connect 5"
    yield "ipv6", f"{neighbor} activate"
    for family in FAMILIES:
        yield family, f"{neighbor} route-map {REJECT_ALL} in"
        yield family, f"{neighbor} attribute-unchanged next-hop"


def parse(text: str) -> Config:
    """Return the route maps and views in a configuration file or in the output of "show running-config"."""
    config = Config()
    for block in re.findall(r"^\S.*(?:\n .*)*", text, re.MULTILINE):
        header, *body = block.splitlines()
        if header.startswith("route-map "):
            config.route_maps.setdefault(header.split()[1], []).extend([header, *body])
        elif found := re.match(r"router bgp (\d+) view (\S+)", header):
            view = _parse_view(int(found[1]), body)
            (config.views if view.prefixes or _session_removal(view) else config.empty_views)[found[2]] = view
    return config


def _parse_view(asn: int, lines: Iterable[str]) -> View:
    view, family = View(asn), ""
    for line in map(str.strip, lines):
        if line.startswith("address-family "):
            family = line.split()[1]
        elif line.startswith("network "):
            view.prefixes[line.split()[1]] = line.partition(" route-map ")[2]
        elif line.removeprefix("no ").startswith(COMPARED):
            view.settings.append((family, line.replace(" ebgp-multihop 255", " ebgp-multihop")))
    return view


def commands(current: Config, desired: Config) -> Iterator[str]:
    """Yield the commands that turn one configuration into another with the same local ASN. A peer whose settings differ is recreated."""
    for name, lines in sorted(desired.route_maps.items()):
        if current.route_maps.get(name) != lines:
            if name in current.route_maps:
                yield f"no route-map {name}"
            # An "exit" here would make FRR 8.4 commit each route map separately, which takes quadratic time.
            yield from lines
    for name, view in current.views.items():
        if name not in desired.views:
            yield from _view_commands(name, View(view.asn), _session_removal(view), view.prefixes)
    for name, view in desired.views.items():
        old = current.views.get(name) or current.empty_views.get(name)
        if old is None:
            yield from _view_commands(name, view, [*(("", line) for line in VIEW_DEFAULTS), *view.settings], {})
        elif not view.has_session_of(old):
            yield from _view_commands(name, view, [*_session_removal(old), *view.settings], old.prefixes)
        elif view.prefixes != old.prefixes:
            yield from _view_commands(name, view, [], old.prefixes)
    yield from (f"no route-map {name}" for name in current.route_maps if name not in desired.route_maps)


def _session_removal(view: View) -> list[tuple[str, str]]:
    """Return the commands that delete the neighbors of a view and revert manually added settings."""
    neighbors = [("", f"no neighbor {line.split()[1]}") for _family_name, line in view.settings if " remote-as " in line]
    return neighbors + [(family, f"no {line}") for family, line in view.settings if line.startswith(REVERTED)]


def _view_commands(name: str, view: View, settings: list[tuple[str, str]], announced: Mapping[str, str]) -> Iterator[str]:
    lines = [
        *settings,
        *(
            (_family(prefix), f"network {prefix} route-map {route_map}")
            for prefix, route_map in sorted(view.prefixes.items())
            if announced.get(prefix) != route_map
        ),
        *((_family(prefix), f"no network {prefix}") for prefix in announced if prefix not in view.prefixes),
    ]
    yield f"router bgp {view.asn} view {name}"
    yield from (f" {line}" for family, line in lines if not family)
    for section in FAMILIES:
        yield f" address-family {section} unicast"
        yield from (f"  {line}" for family, line in lines if family == section)
        yield " exit-address-family"
    yield "exit"


def changes(current: Config, desired: Config) -> Iterator[tuple[str, str, str]]:
    """Yield the action, type and description of each peer and prefix that differs."""
    for name in sorted({*current.views, *desired.views}):
        old, new = current.views.get(name), desired.views.get(name)
        if not (old and old.has_session_of(new)):
            yield _action(old, new), "BGP peer", f"BGP peer {name}"
        before, after = (view.prefixes if view else {} for view in (old, new))
        for prefix in sorted({*before, *after}):
            if before.get(prefix) != after.get(prefix):
                yield _action(before.get(prefix), after.get(prefix)), "BGP prefix", f"BGP prefix {prefix} to {name}"


def redact(text: str) -> str:
    """Return a configuration or an FRR message without its passwords."""
    return re.sub(r"(\bneighbor \S+ password ).*", r"\1********", text)


def _action(old: object, new: object) -> str:
    return "add" if old is None else "destroy" if new is None else "change"


def _family(address: str) -> str:
    return "ipv6" if ":" in address else "ipv4"
