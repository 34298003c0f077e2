# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warnings of the northbound modules about rows that lose traffic or affect other ports. With the option strict, they are errors."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.model.input_doubts import acl_reaches_non_members

from ...support.northd import Northd, ovn_version
from ...support.tasks import as_action

SSH = {"direction": "to-lport", "priority": 1000, "match": "tcp.dst == 22", "action": "allow-related"}


@pytest.fixture
def warned(northbound):
    def run(module, **options):
        options["nb_connection"] = [northbound.endpoint]
        strict = as_action(module, {**options, "strict": True}, True)
        result = as_action(module, options, False)
        assert result.get("changed"), result
        assert bool(strict.get("failed")) == bool(result.get("warnings")), strict
        return [text.partition(":")[0].split()[0] for text in result.get("warnings", ())]

    run("logical_switch", name="sw")
    return run


@pytest.mark.parametrize(
    ("match", "warns"),
    [
        ("outport == @web && (tcp || udp)", False),
        ('(@web == outport && tcp) || (outport == "a/(b||c" && udp)', False),
        ("ip4.dst == $web_ip4 && ip4.src == 10.0.0.0/8", False),
        ("ip4.src == $admins && tcp.dst == 22", True),
        ("(outport == @web && tcp) || icmp", True),
        ("ip4.dst == 0.0.0.0/0", True),
        ("!(ip4.dst == $web_ip4)", True),
    ],
)
def test_every_alternative_must_select_ports(match, warns):
    assert bool(acl_reaches_non_members({**SSH, "match": match}, "Port_Group")) == warns


def test_the_acl_of_a_port_group(warned):
    assert warned("topology", topology={"port_groups": [{"name": "web", "acls": [SSH]}]}) == ["topology.port_groups[0].acls[0].match"]
    assert warned("acl", port_group="web", **{**SSH, "direction": "from-lport"}) == ["match"]
    assert warned("acl", port_group="web", **SSH, log=True) == ["match"]
    assert not warned("acl", port_group="web", **SSH, state="absent")
    assert not warned("acl", port_group="web", **{**SSH, "match": "outport == @web && tcp.dst == 22"})
    assert not warned("acl", switch="sw", **SSH)


def test_a_localnet_port(warned, northbound, short_path, schema_root, request):
    request.addfinalizer(Northd(northbound, short_path, schema_root).stop)
    port = {"switch": "sw", "name": "ln", "type": "localnet", "options": {"network_name": "physnet"}, "wait": "sb"}
    assert warned("logical_switch_port", **port) == ["addresses"]
    assert not warned("logical_switch_port", **port, addresses=["unknown"], tag_request=200)
    assert warned("logical_switch_port", **port, tag_request=0) == ["tag_request"]
    # The same warning after ovn-northd has run shows that the tag stays.
    assert warned("logical_switch_port", **port, enabled=True) == (["tag_request"] if ovn_version() < (26, 3, 2) else [])
