# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The format update lists the paths for which the receiver's rule was enough, and its remedies open them again."""

from __future__ import annotations

import re

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import FORMAT
from ansible_collections.overlay.ovn.plugins.module_utils.network.update.closed_senders import (
    changed_destinations,
    closed_senders,
    enforced_reject_rules,
)

from ...support.tenants import network, nic
from .comparison import plain
from .conftest import ALLOW, Site
from .model import Model
from .test_update_list import HTTP, LENIENT, lines, named


def site_with(*ingress: dict, egress: tuple[dict, ...] = (), flavor: str = "lxd", **server: object) -> dict[str, list[dict]]:
    """Return a server, two closed neighbors, one that allows egress by default, and one without ACLs."""
    return {
        "networks": [network("a1")],
        "network_peers": [],
        "network_address_sets": [{"name": "some", "addresses": ["10.0.1.12"]}],
        "network_acls": [
            {"name": "db", "flavor": flavor, "ingress": list(ingress)},
            {"name": "web", "flavor": "lxd", "egress": list(egress)},
            {"name": "app", "flavor": "lxd"},
        ],
        "network_nics": [
            nic("a1", 10, "db", **server),
            nic("a1", 11, "web"),
            nic("a1", 12, "app"),
            nic("a1", 13, "web", **LENIENT),
            nic("a1", 14),
        ],
    }


def with_remedies(config: dict[str, list[dict]]) -> dict[str, list[dict]]:
    """Return the configuration with the egress rules that the list asks for."""
    acls = {each["name"]: dict(each) for each in config["network_acls"]}
    for line in lines(closed_senders, config):
        names, remedy = re.search(r"egress rules of ([^:]+): (\{.*?\})", line).groups()
        rule = {key: value if key in ("action", "protocol") else value.split(",") for key, value in yaml.safe_load(remedy).items()}
        for name in names.split(", "):
            acls[name]["egress"] = [*acls[name].get("egress", ()), rule]
    return {**config, "network_acls": list(acls.values())}


@pytest.mark.parametrize(
    ("source", "senders"),
    [
        ([], ["a1h11", "a1h12"]),
        (["@internal"], ["a1h11", "a1h12"]),
        (["10.0.0.0/8"], ["a1h11", "a1h12"]),
        (["web"], ["a1h11"]),
        (["$some"], ["a1h12"]),
        (["@external", "198.18.0.0/15", "10.0.1.13", "10.0.1.14", "db"], []),
    ],
)
def test_an_ingress_rule_is_listed_with_its_senders_and_the_rule_that_keeps_them(source: list[str], senders: list[str]) -> None:
    config = site_with({**ALLOW, **HTTP, **({"source": source} if source else {})})
    assert list(map(named, lines(closed_senders, config))) == ([[*senders, "a1h10"]] if senders else [])
    nics, corrected = config["network_nics"], with_remedies(config)
    for sender in (each for each in nics if each["instance"] in senders):
        probe = plain(Model(config), sender, nics[0], 4)
        assert (Model(config).verdict(probe), Model(corrected).verdict(probe)) == ("reject", "allow")
        assert Model(corrected).verdict(plain(Model(config), sender, nics[-1], 4)) == "reject"
    assert lines(closed_senders, corrected) == []


@pytest.mark.parametrize(
    ("rule", "is_listed"),
    [({}, False), ({"destination": ["@internal"]}, False), ({"destination": ["@external"]}, True), ({"protocol": "udp"}, True)],
)
def test_a_sender_whose_own_rule_allows_the_path_is_not_listed(rule: dict, is_listed: bool) -> None:
    assert bool(lines(closed_senders, site_with({**ALLOW, **HTTP, "source": ["web"]}, egress=({**ALLOW, **rule},)))) == is_listed


def test_senders_without_an_acl_or_without_port_security_are_listed() -> None:
    config = site_with({**ALLOW, "source": ["198.18.0.0/15"]})
    config["network_nics"].append(nic("a1", 15, port_security=False, security_acls_default_egress_action="drop"))
    (line,) = lines(closed_senders, config)
    assert named(line) == ["a1h15", "a1h10", "a1h15", "a1h15"]
    assert "security_acls_default_ingress_action set to allow on a1h15" in line


def test_the_replies_of_a_stateless_rule_are_listed() -> None:
    config = site_with({"action": "allow-stateless", **HTTP, "source": ["10.0.1.14"]})
    corrected = with_remedies(config)
    server, *_others, client = config["network_nics"]
    probe = plain(Model(config), client, server, 4)
    assert not Model(config).is_answered(probe) and Model(corrected).is_answered(probe)
    assert lines(closed_senders, corrected) == []


@pytest.mark.parametrize(("shared", "rule", "warns"), [(["10.0.1.250"], {}, True), ([], {}, False), (["10.0.1.250"], HTTP, False)])
def test_nics_that_share_an_address_get_a_warning(shared: list[str], rule: dict, warns: bool) -> None:
    config = site_with({**ALLOW, **rule, "source": ["db"]}, shared_addresses=shared)
    config["network_nics"].append(nic("a1", 15, "db", shared_addresses=shared))
    (line,) = lines(closed_senders, config)
    assert ("VRRP" in line) == warns and lines(closed_senders, with_remedies(config)) == []


def test_a_reversed_ingress_rule_that_overrode_the_sender_is_listed() -> None:
    def count(flavor: str, action: str) -> int:
        config = site_with(ALLOW, egress=({"action": action},), flavor=flavor, security_acls_default_ingress_action="allow")
        return len(lines(enforced_reject_rules, config))

    assert (count("incus", "reject"), count("incus", "drop"), count("lxd", "reject")) == (1, 0, 0)


def test_destinations_that_change_their_meaning_are_listed() -> None:
    def listed(rule: dict, **server: object) -> list[list[str]]:
        return list(map(named, lines(changed_destinations, site_with(egress=({**ALLOW, "destination": ["db"], **rule},), **server))))

    assert listed({}) == [["a1h14"]] and listed(HTTP) == []
    assert listed(HTTP, security_promiscuous=True, port_security=False) == [["a1h10"]]
    config = site_with(egress=({**ALLOW, "destination": ["@external"]},))
    assert lines(changed_destinations, config) == []
    assert len(lines(changed_destinations, {**config, "networks": [network("a1", bridge_multicast_relay=True)]})) == 1


def test_the_update_stops_for_a_closed_path_and_for_custom_rules_that_change_rank(database, monkeypatch: pytest.MonkeyPatch) -> None:
    site, config = Site(database.server), site_with(ALLOW)
    site.document(**config)
    rules = [
        ("to-lport", 1000, "allow"),
        ("to-lport", 120, "drop"),
        ("after-lb", 400, "drop"),
        ("after-lb", 400, "allow"),
        ("to-lport", 1000, "drop"),
        ("after-lb", 1000, "drop"),
        ("from-lport", 400, "allow"),
    ]
    for port, (stage, priority, action) in enumerate(rules):
        command = ("--apply-after-lb", "acl-add") if stage == "after-lb" else ("acl-add",)
        database.nbctl(*command, "overlay-a1-ls-int", stage.replace("after-lb", "from-lport"), str(priority), f"tcp.dst == {port}", action)
    database.nbctl("set", "Logical_Switch", "overlay-a1-ls-int", f"external_ids:{FORMAT[0]}=8")
    monkeypatch.delenv("OVN_ACCEPT_FORMAT", raising=False)
    with pytest.raises(InvalidInput, match=r"ACL db \(ingress\[0\]\)") as refusal:
        site.document(**config)
    assert sorted(re.findall(r"tcp.dst == (\d)", str(refusal.value))) == ["0", "1", "2", "3"]
