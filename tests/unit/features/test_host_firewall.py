# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules for ufw and firewalld. The listings have the format of ufw 0.36 and firewalld 2.3."""

import json

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.firewall import firewalld, firewalld_config, ufw_config
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host.host_firewall import run_host_firewall
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.host_firewall import HostFirewall
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.disruptions import disruptions
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.results import describe

from ...support.commands import mock_run
from ...support.planning import SurveyedSite

pytestmark = pytest.mark.once
UFW = """Added user rules (see 'ufw status' for running firewall):
ufw deny log from 198.18.0.12 to any port 6081 proto udp comment 'mine'
ufw allow from 198.18.0.13 to any port 6081 proto udp
ufw allow from 198.18.0.14 to any port 6642 proto tcp comment 'overlay.ovn'
ufw route allow in on lo comment 'overlay.ovn'
"""
RULE = 'rule family="ipv4" source address="198.18.0.{}" port port="6081" protocol="udp" accept'


def test_every_peer_is_admitted_and_only_a_complete_run_deletes_rules():
    site = SurveyedSite(chassis=13)
    site.variables["ovn_host_firewall"] = True
    site.differing = {"h0": "host_firewall"}
    plays = site.plan().plays
    assert [step.entry for name in ("first_features", "late_features") for step in plays[name].steps if step.role == "host_firewall"] == [
        "main",
        "refresh",
    ]
    planned = HostFirewall(site.site()).planned
    assert planned["ports"] == {f"198.18.4.{number}": ["6642/tcp", "6081/udp"] for number in range(2, 14)} and planned["keep"] == [
        "unlisted_bridges"
    ]
    site.active.pop()
    site.plan()
    assert {"databases", "tunnels"} < set(HostFirewall(site.site()).planned["keep"])


@pytest.mark.parametrize("tags", [["chassis"], ["uplinks"], ["networks"]])
def test_tags_that_skip_uplinks_or_forwards_keep_the_rules_of_bridges(tags):
    site = SurveyedSite(chassis=2)
    site.variables["ovn_host_firewall"], site.play["ansible_run_tags"] = True, tags
    site.plan()
    assert "bridges" in HostFirewall(site.site()).planned["keep"]


class SecondAddress(SurveyedSite):
    """h1 has a second address, which resembles the database's more than its `source` does."""

    def __init__(self, source):
        super().__init__(chassis=2)
        self.source, self.surveyed = source, []
        self.inventory.get_host("h0").vars["ovn_host_firewall"] = True
        self.manager.set_host_facts("h1", {"ansible_all_ipv4_addresses": ["198.18.4.0", "198.18.4.2"]})

    def _survey(self, host, arguments):
        first = arguments["checks"][0]
        if first["type"] == "addresses":
            return {"checks": [{"result": {"sources": dict.fromkeys(first["args"]["peers"], self.source)}}]}
        self.surveyed += [each["args"] for each in arguments["checks"] if each["type"] == "host_firewall"]
        return super()._survey(host, arguments)


def test_only_the_real_source_of_a_chassis_is_admitted():
    site = SecondAddress("198.18.4.2")
    site.plan()
    (arguments,) = site.surveyed
    assert arguments["ports"] == {"198.18.4.2": ["6642/tcp", "6081/udp"]} and "keep_sources" not in arguments


def test_an_estimated_source_deletes_no_rule(monkeypatch):
    site = SecondAddress(None)
    site.plan()
    listing = "".join(f"ufw allow from 198.18.4.{number} to any port 6642 proto tcp comment 'overlay.ovn'\n" for number in (2, 20))
    monkeypatch.setattr(ufw_config, "find_program", str)
    mock_run(monkeypatch, ufw_config, listing)
    monkeypatch.setattr(firewalld_config, "update", lambda *_arguments: [])
    assert run_host_firewall(site.surveyed[0], True)["changes"][-1] == "delete ufw rules for 198.18.4.20"


def test_a_needed_firewalld_rule_stays_when_its_source_moves_to_another_zone(tmp_path, monkeypatch):
    listing = f"home (active)\n  sources: 198.18.0.0/24\nwork (active)\n  rich rules: \n\t{RULE.format(12)}\n"
    monkeypatch.setattr(firewalld, "query", lambda _option: listing)
    mock_run(monkeypatch, firewalld_config, listing)
    monkeypatch.setattr(firewalld_config, "RECORD", tmp_path / "record")
    firewalld_config.RECORD.write_text(json.dumps([["work", "rich-rule", RULE.format(12)]]))
    changes = firewalld_config.update({"198.18.0.12": ["6081/udp"]}, [], lambda _rule: False, True)
    assert changes == [f"firewall-cmd{scope} --zone=home '--add-rich-rule={RULE.format(12)}'" for scope in (" --permanent", "")]


@pytest.mark.parametrize(("play", "deletes"), [("first_features", False), ("late_features", True)])
def test_rules_are_deleted_only_after_the_other_roles(play, deletes):
    site = SurveyedSite(chassis=2)
    site.variables["ovn_host_firewall"] = True
    site.plan()
    site.play["__common_play"] = play
    assert HostFirewall(site.site()).planned["keep"] == (["unlisted_bridges"] if deletes else ["databases", "tunnels", "bridges"])


@pytest.mark.parametrize("check_mode", [True, False])
def test_ufw_commands_run_only_outside_check_mode(monkeypatch, check_mode):
    monkeypatch.setattr(ufw_config, "find_program", str)
    calls = mock_run(monkeypatch, ufw_config, UFW)
    planned = ufw_config.update(["allow in on ovnbr0"], lambda _rule: False, check_mode)
    assert len(planned) == 3 and [" ".join(each) for each in calls[1:]] == ([] if check_mode else planned)


def test_a_chassis_behind_nat_reaches_the_database_from_its_public_address():
    site = SurveyedSite(chassis=2)
    site.variables["ovn_host_firewall"] = True
    site.manager.set_host_facts("h1", {"ansible_all_ipv4_addresses": ["198.19.0.2"]})
    site.plan()
    assert HostFirewall(site.site()).planned["ports"] == {"198.19.0.2": ["6642/tcp"], "198.18.4.2": ["6081/udp", "6642/tcp"]}


@pytest.mark.parametrize(
    ("keep", "deleted"),
    [
        (["databases"], "ufw route delete allow in on lo"),
        (["tunnels", "unlisted_bridges"], "ufw delete allow from 198.18.0.14 to any port 6642 proto tcp"),
    ],
)
def test_ufw_rules_of_the_user_stay(monkeypatch, keep, deleted):
    monkeypatch.setattr(ufw_config, "find_program", str)
    mock_run(monkeypatch, ufw_config, UFW)
    monkeypatch.setattr(firewalld_config, "update", lambda *_arguments: [])
    result = run_host_firewall({"ports": {"198.18.0.12": ["6081/udp", "esp"]}, "uplinks": [], "forwards": [], "keep": keep}, True)
    assert [each["prepared"].strip() for each in result["diff"]] == ["ufw allow from 198.18.0.12 proto esp comment overlay.ovn", deleted]
    assert result["changes"] == ["add ufw rules for 198.18.0.12", f"delete ufw rules for {'lo' if 'route' in deleted else '198.18.0.14'}"]


def test_firewalld_rules_of_the_user_stay(tmp_path, monkeypatch):
    listing = f"work (active)\n  interfaces: ovnbr0\n  sources: 198.18.0.0/24\n  rich rules: \n\t{RULE.format(12)}\n\t{RULE.format(13)}\n"
    monkeypatch.setattr(firewalld, "query", lambda _option: listing)
    mock_run(monkeypatch, firewalld_config, listing)
    monkeypatch.setattr(firewalld_config, "RECORD", tmp_path / "record")
    firewalld_config.RECORD.write_text(json.dumps([["work", "rich-rule", RULE.format(13)]]))
    changes = firewalld_config.update(dict.fromkeys(["198.18.0.12", "198.18.0.14"], ["6081/udp"]), ["ovnbr0"], lambda _rule: False, False)
    assert changes == [
        f"firewall-cmd{scope} --zone=work '--{verb}-rich-rule={RULE.format(number)}'"
        for scope in (" --permanent", "")
        for verb, number in (("add", 14), ("remove", 13))
    ]
    assert json.loads(firewalld_config.RECORD.read_text()) == [["work", "rich-rule", RULE.format(14)]]


def test_an_approver_sees_the_deleted_firewalld_rules(monkeypatch):
    monkeypatch.setattr(ufw_config, "update", lambda *_arguments: [])
    monkeypatch.setattr(
        firewalld_config,
        "update",
        lambda *_arguments: [
            f"firewall-cmd --zone=work '--add-rich-rule={RULE.format(14)}'",
            f"firewall-cmd --zone=work '--remove-rich-rule={RULE.format(13)}'",
            "firewall-cmd --zone=trusted --remove-interface=ovnbr0",
        ],
    )
    result = run_host_firewall({"ports": {}, "uplinks": [], "forwards": [], "keep": []}, True)
    assert disruptions(describe("h1", "_host_firewall", {}, result)) == ["h1: delete firewalld rules for 198.18.0.13, ovnbr0."]
