# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The format update lists the paths that depended on the earlier evaluation of ACLs, and its remedies open them again."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from dataclasses import replace

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import FORMAT
from ansible_collections.overlay.ovn.plugins.module_utils.network.update.acl_evaluation import (
    closed_pool_ports,
    enforced_default_actions,
    separated_reversed_rules,
    tracked_stateless_rules,
)
from ansible_collections.overlay.ovn.plugins.module_utils.network.update.closed_receivers import closed_receivers
from ansible_collections.overlay.ovn.plugins.module_utils.network.update.update import Update

from ...support.tenants import network, nic
from ..listeners.conftest import compiled
from .comparison import plain
from .conftest import ALLOW, Site
from .model import Model

HTTP = {"protocol": "tcp", "destination_port": ["80"]}
LENIENT = {"security_acls_default_egress_action": "allow"}


def site_with(*egress: dict, flavor: str = "lxd", **client: str) -> dict[str, list[dict]]:
    """Return a client, two closed neighbors, one without ACLs, and a NIC in a peer network that shares the client's ACL."""
    return {
        "networks": [network("a1"), network("a2")],
        "network_peers": [{"network": "a1", "target_network": "a2"}],
        "network_address_sets": [{"name": "some", "addresses": ["10.0.1.12"]}],
        "network_acls": [{"name": "out", "flavor": flavor, "egress": list(egress)}, {"name": "db"}, {"name": "web"}],
        "network_nics": [nic("a1", 10, "out", **client), nic("a1", 11, "db"), nic("a1", 12, "web"), nic("a1", 13), nic("a2", 11, "db")],
    }


def lines(describe: Callable[[Update], Iterator[str]], config: dict[str, list[dict]]) -> list[str]:
    document = compiled(config).document
    return list(describe(Update(document, tuple(document.networks[each["name"]] for each in config["networks"]), {})))


def named(text: str) -> list[str]:
    return re.findall(r"a\dh\d+", text)


@pytest.mark.parametrize(
    ("destination", "receivers"),
    [
        ([], ["a1h11", "a1h12"]),
        (["@internal"], ["a1h11", "a1h12"]),
        (["10.0.0.0/8"], ["a1h11", "a1h12"]),
        (["224.0.0.251"], ["a1h11", "a1h12"]),
        (["db"], ["a1h11"]),
        (["$some"], ["a1h12"]),
        (["10.0.1.11", "198.18.0.0/15"], ["a1h11"]),
        (["@external", "198.18.0.0/15", "10.0.1.1", "10.0.1.13"], []),
    ],
)
def test_an_egress_rule_is_listed_with_its_receivers(destination: list[str], receivers: list[str]) -> None:
    rule = {**ALLOW, **HTTP, **({"destination": destination} if destination else {})}
    assert list(map(named, lines(closed_receivers, site_with(rule)))) == ([["a1h10", *receivers]] if receivers else [])


@pytest.mark.parametrize(
    "config", [site_with({**ALLOW, **HTTP}), site_with({**ALLOW, "destination": ["$some", "10.0.1.11"]}), site_with(**LENIENT)]
)
def test_the_listed_rule_opens_the_path_and_ends_the_listing(config: dict[str, list[dict]]) -> None:
    client, *receivers = config["network_nics"][:3]
    probes = [plain(Model(config), client, each, 4) for each in receivers]
    assert {Model(config).verdict(each) for each in probes} == {"reject"}
    (line,) = lines(closed_receivers, config)
    remedy = yaml.safe_load(line[line.index("{") : line.index("}") + 1])
    rule = {option: value if option in ("action", "protocol") else value.split(",") for option, value in remedy.items()}
    out, *others = config["network_acls"]
    config = {**config, "network_acls": [out, *({**each, "flavor": "lxd", "ingress": [rule]} for each in others)]}
    assert {Model(config).verdict(each) for each in probes} == {"allow"}
    assert Model(config).verdict(replace(probes[0], sender=config["network_nics"][3], source="10.0.1.13")) == "reject"
    assert lines(closed_receivers, config) == []


def test_only_a_common_acl_opened_a_nic_in_a_peer_network() -> None:
    config = site_with({**ALLOW, "destination": ["10.0.2.0/24"]})
    assert lines(closed_receivers, config) == []
    config["network_nics"].append(nic("a2", 12, "out"))
    assert any("a1h10" in line and named(line)[-1] == "a2h12" for line in lines(closed_receivers, config))


def test_a_remedy_that_also_admits_peers_is_marked() -> None:
    def is_marked(config: dict[str, list[dict]]) -> bool:
        (line,) = lines(closed_receivers, config)
        return "peers" in line

    assert is_marked(site_with(ALLOW)) and is_marked(site_with(**LENIENT))
    assert not is_marked({**site_with(ALLOW), "network_peers": []})
    assert not is_marked(site_with({**ALLOW, "source": ["10.0.1.10"]}))


def test_rules_with_the_same_path_share_a_line_that_names_the_acls_to_change() -> None:
    (line,) = lines(closed_receivers, site_with({**ALLOW, **HTTP}, {**ALLOW, "protocol": "udp"}))
    assert [yaml.safe_load(each)["protocol"] for each in re.findall("{.*?}", line)] == ["tcp", "udp"]
    assert "db, web:" in line


PORT = {"protocol": "tcp", "listen_port": "8080"}


@pytest.mark.parametrize(
    ("kind", "options"),
    [
        ("network_forwards", {"target_instance": "a1h10"}),
        ("network_forwards", {"ports": [{**PORT, "target_address": "10.0.1.10", "target_port": "80"}]}),
        ("network_forwards", {"ports": [{**PORT, "target_address": "10.0.1.250", "target_port": "80"}]}),
        (
            "network_load_balancers",
            {"pools": [{"name": "all", "target_port": 80, "instances": [{"name": "a1h10"}]}], "ports": [{**PORT, "target_pool": "all"}]},
        ),
    ],
)
def test_an_instance_that_reached_itself_through_a_listen_address_is_listed(kind: str, options: dict) -> None:
    def listed(*ingress: dict, has_listener: bool = True) -> list[list[str]]:
        config = {
            "networks": [network("a1")],
            "network_acls": [{"name": "app", "ingress": list(ingress), "egress": [ALLOW]}],
            "network_nics": [nic("a1", 10, "app", shared_addresses=["10.0.1.250"])],
            kind: [{"network": "a1", "listen_address": "10.0.1.200", **options}] if has_listener else [],
        }
        return list(map(named, lines(closed_receivers, config)))

    assert listed({**ALLOW, **HTTP, "source": ["@external"]}) == [["a1h10"]]
    assert listed({**ALLOW, "source": ["app"]}) == listed(has_listener=False) == []
    assert listed({**ALLOW, **HTTP}) == ([] if "ports" in options else [["a1h10"]])


def test_pools_that_lose_their_published_ports_are_listed() -> None:
    config = site_with()
    config["network_nics"] += [nic("a1", 20, name="pool.open"), nic("a1", 21, "db", name="pool.filtered")]
    assert lines(closed_pool_ports, config) == []
    config["networks"][0]["security_acls_default_ingress_action"] = "drop"
    (line,) = lines(closed_pool_ports, config)
    assert ": open." in line


def test_default_actions_are_listed_for_nics_without_acls() -> None:
    config = site_with()
    assert lines(enforced_default_actions, config) == []
    config["networks"][0]["security_acls_default_ingress_action"] = "drop"
    assert list(map(named, lines(enforced_default_actions, config))) == [["a1h13"]]


def test_reversed_rules_are_listed_if_they_can_conflict() -> None:
    rules = {**ALLOW, **HTTP}, {"action": "drop", "destination": ["10.0.0.0/8"]}
    assert list(map(named, lines(separated_reversed_rules, site_with(*rules, flavor="incus", **LENIENT)))) == [["a1h10"]]
    for config in (site_with(*rules, **LENIENT), site_with(*rules, flavor="incus"), site_with(rules[1], flavor="incus", **LENIENT)):
        assert lines(separated_reversed_rules, config) == []


def test_stateless_rules_are_listed() -> None:
    assert lines(tracked_stateless_rules, site_with(ALLOW)) == []
    (line,) = lines(tracked_stateless_rules, site_with({"action": "allow-stateless"}))
    assert "open now" in line


def test_the_update_stops_for_a_closed_path_and_for_custom_rules_that_change_rank(database, monkeypatch: pytest.MonkeyPatch) -> None:
    site, config = Site(database.server), site_with(ALLOW)
    site.document(**config)
    for priority, port, action in (("120", 1, "allow"), ("1000", 2, "allow"), ("250", 3, "drop"), ("120", 4, "drop")):
        database.nbctl("acl-add", "overlay-a1-ls-int", "to-lport", priority, f"tcp.dst == {port}", action)
    database.nbctl("set", "Logical_Switch", "overlay-a1-ls-int", f"external_ids:{FORMAT[0]}=7")
    monkeypatch.delenv("OVN_ACCEPT_FORMAT", raising=False)
    with pytest.raises(InvalidInput, match=r"ACL out \(egress\[0\]\)") as refusal:
        site.document(**config)
    listed = re.search("change their effect(.*?)To keep", str(refusal.value), re.DOTALL)[1]
    assert re.findall(r"tcp.dst == (\d)", listed) == ["1", "3"]
