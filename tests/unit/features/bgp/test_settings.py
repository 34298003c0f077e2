# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""From inventory variables to FRR commands. The bgp scenario runs these commands with FRR."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.bgp.config import Config, build, changes, commands, parse, redact
from ansible_collections.overlay.ovn.plugins.module_utils.features.bgp.settings import Parser
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.bgp.keys import is_speaker
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.bgp.settings import speaker_settings
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.bgp.status import status_report
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.role_input import resource_list
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.redact import redact as redact_bundle

SECRET = "Zq7secret"
PEER = {"address": "198.18.0.1", "asn": 65001, "password": SECRET, "holdtime": 30}
OTHER = {"address": "fd42:18::1", "asn": 65000}
LXD_KEYS = {f"bgp.peers.tor_1.{name}": str(value) for name, value in PEER.items()}
HOST = {"asn": 65000, "addresses": ["fd42:18::11", "198.18.0.11"], "gateway_parents": [{}]}
ROUTES = {"A": {"10.1.0.0/24": "198.18.1.100", "fd42:1::/64": "fd42:18:1::100"}, "B": {"10.2.0.0/24": "198.18.2.100"}}
BRIDGE = {
    "name": "A",
    "type": "bridge",
    "managed": True,
    "bgp_peers": [PEER],
    "ipv4_address": "198.18.1.1/24",
    "ipv6_address": "fd42:18:1::1/64",
    "ipv6_nat": True,
}


def speaker(*peers, **host):
    return speaker_settings([{"name": "A", "bgp_peers": list(peers)}], {**HOST, **host})


def error_paths(function, *arguments, **options):
    with pytest.raises(InvalidInput) as caught:
        function(*arguments, **options)
    assert SECRET not in str(caught.value)
    return [fault.path for fault in caught.value.faults]


@pytest.mark.parametrize("options", [{"bgp_peers": [PEER]}, {"BGP-Peers": [PEER]}, LXD_KEYS, {"config": LXD_KEYS}])
def test_only_the_bgp_role_sees_the_peers(options):
    uplinks = [{"name": "A", **options}]
    assert resource_list(uplinks, "ovn_uplinks") == ([{"name": "A"}], [])
    assert speaker_settings(uplinks, HOST) == speaker(PEER, router_id="198.18.0.11")


@pytest.mark.parametrize(
    ("uplink", "gateways", "enabled"),
    [
        (LXD_KEYS, ["h1"], True),
        ({"bgp_peers": [PEER]}, [], True),
        ({"bgp_peers": [PEER]}, ["h2"], False),
        ({}, [], False),
        ({"bgp_peers": []}, [], False),
        ({"bgp_peers": [PEER], "state": "absent"}, [], False),
    ],
)
def test_gateways_with_peers_are_speakers(uplink, gateways, enabled):
    groups = {"ovn_chassis": ["h1", "h2"], "ovn_gateways": gateways}
    assert is_speaker({"inventory_hostname": "h1", "groups": groups, "ovn_uplinks": [uplink]}) is enabled


@pytest.mark.parametrize(
    ("option", "value"),
    [
        *(("address", each) for each in (None, "tor", "198.18.0.1/24", "fe80::1", "fd42::1%x\nexit", "::", 7)),
        *(("asn", each) for each in (None, 0, 4294967295, True, 1.1, f"65001 password:{SECRET}")),
        *(("holdtime", each) for each in (0, 8, 65536)),
        *(("password", each) for each in (f"{SECRET} x", f"{SECRET}\n", f"{SECRET}é", SECRET * 9, 123, [SECRET])),
    ],
)
def test_invalid_peer_options(option, value):
    assert error_paths(speaker, {**PEER, option: value}) == [f"ovn_uplinks[0].bgp_peers[0].{option}"]


def test_other_invalid_settings():
    assert error_paths(speaker, {**PEER, f"password:{SECRET}": None}) == ["ovn_uplinks[0].bgp_peers[0]"]
    assert error_paths(speaker, f"password={SECRET}") == ["ovn_uplinks[0].bgp_peers"]
    assert error_paths(speaker, PEER, {**PEER, "password": "other"}) == ["ovn_uplinks[0].bgp_peers[1]"]
    assert error_paths(speaker, PEER, asn=None, addresses=["fd42:18::11"]) == ["ovn_bgp_asn", "ovn_bgp_router_id"]
    assert error_paths(speaker, PEER, source_addresses=["198.18.0.11", "198.18.0.12"]) == ["ovn_bgp_source_addresses"]
    assert error_paths(speaker_settings, [BRIDGE], {**HOST, "gateway_parents": [{}, {}]}) == ["ovn_uplinks[0].bgp_peers"]
    assert error_paths(Parser().routes, {"A": {"10.1.0.0/24": "fd42::1", "x\nexit": "198.18.1.1"}}) == ["routes.A.10.1.0.0/24", "routes.A"]


def test_a_peer_receives_only_the_prefixes_of_its_uplinks():
    uplinks = [{"name": "A", "bgp_peers": [PEER]}, {"name": "B", "bgp_peers": [PEER, OTHER]}]
    views = build(speaker_settings(uplinks, HOST), ROUTES).views
    assert {name: set(view.prefixes) for name, view in views.items()} == {
        "198.18.0.1": {*ROUTES["A"], *ROUTES["B"]},
        "fd42:18::1": {*ROUTES["B"]},
    }
    assert [peer.uplinks for peer in speaker_settings(uplinks, {**HOST, "parents": {"B": "none"}}).peers] == [["A"]]


def test_a_managed_bridge_is_reached_through_its_host():
    settings = speaker_settings([{**BRIDGE, "bgp.ipv6.nexthop": "fd42:18::99"}], HOST)
    assert build(settings, ROUTES).views["198.18.0.1"].prefixes == {
        "198.18.1.0/24": "via-198.18.0.11",
        "10.1.0.0/24": "via-198.18.0.11",
        "fd42:1::/64": "via-fd42:18::99",
    }
    assert build(settings, {}).views["198.18.0.1"].prefixes == {}


@pytest.mark.parametrize(
    ("options", "lost"),
    [
        ({}, "fd42:1::/64"),
        ({"ipv6_nat": False}, "fd42:18:1::/64"),
        ({"bgp_ipv6_nexthop": "fd42:18::99"}, ""),
        ({"managed": False, "bgp_ipv4_nexthop": "198.18.0.99"}, ""),
    ],
)
def test_prefixes_without_a_next_hop_are_named(options, lost):
    (bridge,) = speaker_settings([BRIDGE | options], {**HOST, "addresses": ["198.18.0.11"]}).bridges
    assert [lost in each and "bgp_ipv6_nexthop" in each for each in bridge.warnings(ROUTES["A"])] == [True] * bool(lost)


def test_a_newline_after_a_password_is_named():
    with pytest.raises(InvalidInput, match="newline") as caught:
        speaker({**PEER, "password": SECRET + "\n"})
    assert SECRET not in str(caught.value)


def test_changing_prefixes_changes_no_neighbor():
    before = parse(build(speaker(PEER), ROUTES).text())
    assert not list(commands(before, build(speaker(PEER), ROUTES)))
    after = build(speaker(PEER), {"A": {"10.1.0.0/24": "198.18.1.101"}})
    assert [line.strip() for line in commands(before, after) if "network" in line or "neighbor" in line] == [
        "network 10.1.0.0/24 route-map via-198.18.1.101",
        "no network fd42:1::/64",
    ]


def test_changing_a_password_recreates_only_that_peer():
    before, after = (build(speaker(peer, OTHER), ROUTES) for peer in (PEER, {**PEER, "password": "new"}))
    assert list(changes(before, after)) == [("change", "BGP peer", "BGP peer 198.18.0.1")]
    assert {line for line in commands(before, after) if line.startswith((" no ", "router"))} == {
        "router bgp 65000 view 198.18.0.1",
        " no neighbor 198.18.0.1",
    }


def test_the_empty_view_of_a_removed_peer_is_not_a_change():
    assert not list(commands(parse("router bgp 65000 view 198.18.0.1\n bgp router-id 198.18.0.11\nexit\n"), Config()))


def test_passwords_are_redacted():
    config = build(speaker(PEER), ROUTES)
    assert SECRET in config.text()
    assert SECRET not in redact(config.text()) + redact_bundle(config.text())[0] + repr(config) + repr(speaker(PEER))


@pytest.mark.parametrize(
    ("running", "states", "kinds", "findings"),
    [
        (True, ["Established"], {}, []),
        (True, ["Established", "Active"], {}, ["bgp-session-down"]),
        (False, [], {}, ["bgp-service-down"]),
        (True, ["Established"], {"BGP prefix": {"add": 1}}, ["bgp-out-of-date"]),
    ],
)
def test_status_findings(running, states, kinds, findings):
    sessions = [{**OTHER, "state": state, "prefixes_sent": 0, "last_error": ""} for state in states]
    report = status_report({"running": running, "sessions": sessions, "missing_families": [], "plan": {"kinds": kinds, "text": ""}})
    assert [each["id"] for each in report["findings"]] == findings


@pytest.mark.parametrize(("uptime", "findings"), [(1, ["bgp-update-rejected"]), (600, [])])
def test_status_detects_a_session_that_keeps_resetting(uptime, findings):
    session = {
        **OTHER,
        "state": "Established",
        "uptime": uptime,
        "prefixes_sent": 2,
        "last_error": "UPDATE Message Error/Invalid Network Field",
    }
    report = status_report({"running": True, "sessions": [session], "missing_families": [], "plan": {"kinds": {}}})
    assert [each["id"] for each in report["findings"]] == findings
