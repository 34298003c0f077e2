# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses of hosts that Ansible reaches through NAT."""

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.system import addresses
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import deployment, detection
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state

from ....support.planning import Inventory

pytestmark = pytest.mark.once
PUBLIC, PRIVATE = ([f"198.{net}.4.{number}" for number in (1, 2, 3)] for net in (19, 18))


@pytest.mark.parametrize(
    ("connection", "deployed", "fall_back", "expected"),
    [
        (PUBLIC[0], [], True, PRIVATE[0]),
        (PUBLIC[0], [], False, PUBLIC[0]),
        (PUBLIC[0], ["127.0.0.1"], True, PRIVATE[0]),
        (PUBLIC[0], [PUBLIC[0]], True, PUBLIC[0]),
        (PUBLIC[0], [PRIVATE[1]], True, PRIVATE[1]),
        (PUBLIC[0], [PRIVATE[1]], False, PRIVATE[1]),
        (PRIVATE[1], [PRIVATE[0]], True, PRIVATE[1]),
    ],
)
def test_a_deployed_address_precedes_the_default(monkeypatch, connection, deployed, fall_back, expected):
    monkeypatch.setattr(addresses, "is_local", lambda address: address not in PUBLIC)
    monkeypatch.setattr(addresses, "default_address", lambda: PRIVATE[0])
    assert addresses.service_address(connection, deployed, fall_back) == expected


@pytest.mark.parametrize(
    ("members", "reachable", "expected"),
    [
        (PRIVATE, 3, PRIVATE),
        (PRIVATE, 2, PRIVATE),
        (PRIVATE, 1, [PRIVATE[0], "", ""]),
        (PUBLIC, 1, PUBLIC),
    ],
)
def test_chassis_follow_the_central_hosts(tmp_path, monkeypatch, members, reachable, expected):
    monkeypatch.setattr(run_state.C, "DEFAULT_LOCAL_TMP", str(tmp_path))
    inventory = Inventory({host: {"ansible_host": address} for host, address in zip("abc", PUBLIC)})
    inventory.add_group("ovn_central", "bc")
    results = [
        {"item": host, "configuration": {"address": address, "members": members, "transport": "tls", "root": True}}
        for host, address in zip("abc", members[:reachable])
    ]
    detection.record(Context(inventory.site(), None, {"results": results}))
    assert inventory.site().db.central["addresses"] == dict(zip("abc", expected))
    assert deployment.check(inventory.site("b"))["args"].get("fall_back", False) == (members == PRIVATE)
    deployment.record(inventory.site("b"), {"tunnel_address": members[1]})
    assert [each["encap_ips"] for each in inventory.site().hosts.identities[1:]] == [
        [members[1]],
        [] if members == PRIVATE else [PUBLIC[2]],
    ]
