# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An error that an unlisted resource causes says how to delete that resource, and the advice works."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.compiler import DELETE_LEFTOVER, DELETE_STORED
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.kinds import KINDS

from .conftest import UPLINK, WHOLE, Site, network, nic

pytestmark = pytest.mark.once
Resources = dict[str, list[dict[str, Any]]]
# The options of the site playbook without ovn_prune.
INVENTORY = {"origin": "inventory", "prune": {}}
NET1, NET2 = network("net1", 1), network("net2", 2)
BASE = {"uplinks": [UPLINK], "networks": [NET1, NET2]}
FORWARD = {"network": "net1", "listen_address": "198.18.2.10", "target_address": "10.10.1.11"}
BALANCER = WHOLE["network_load_balancers"][0]
WITHOUT_ROUTES = {"uplinks": [{**UPLINK, "ipv4_routes": []}]}
ACL = {"name": "old", "ingress": [{"action": "allow", "source": "$partners"}]}
PARTNERS = {"name": "partners", "addresses": ["198.18.64.0/24"]}
# The type and options of the leftover, and the change that it prevents.
CASES = [
    ("network_forwards", FORWARD, WITHOUT_ROUTES),
    ("network_forwards", FORWARD, {"network_forwards": [{**FORWARD, "network": "net2", "target_address": "10.10.2.11"}]}),
    ("network_load_balancers", BALANCER, WITHOUT_ROUTES),
    ("network_nics", nic("old", 11), {"network_nics": [nic("new", 11)]}),
    ("network_nics", nic("old", 11), {"networks": [{**NET1, "state": "absent"}, NET2]}),
    ("networks", network("old", 3, ipv4_nat=False), {"networks": [NET1, NET2, network("new", 3, ipv4_nat=False)]}),
    ("network_peers", {"network": "net1", "target_network": "net2"}, {"networks": [NET1, network("net2", 1)]}),
    ("network_acls", ACL, {"network_address_sets": [{**PARTNERS, "state": "absent"}]}),
    (
        "network_address_sets",
        {**PARTNERS, "name": "old", "base_name": "a"},
        {"network_address_sets": [{**PARTNERS, "name": "b", "base_name": "a"}]},
    ),
]


def faults(site: Site, resources: Resources, **options: object) -> list[Fault]:
    with pytest.raises(InvalidInput) as raised:
        site.apply(resources, **{**INVENTORY, **options})
    return raised.value.faults


def advice(fault: Fault) -> list[str]:
    return [text for text in (DELETE_STORED, DELETE_LEFTOVER) if text in fault.message]


@pytest.mark.parametrize(("kind", "leftover", "change"), CASES, ids=[KINDS[each[0]].title for each in CASES])
def test_the_error_says_how_to_delete_the_leftover(site: Site, kind: str, leftover: dict[str, Any], change: Resources) -> None:
    base: Resources = {**BASE, "network_address_sets": [PARTNERS]}
    site.apply({**base, kind: [*base.get(kind, ()), leftover]}, **INVENTORY)
    wanted = {**base, **change}
    assert {len(advice(fault)) for fault in faults(site, wanted)} == {1}
    site.apply({**base, kind: [*base.get(kind, ()), {**leftover, "state": "absent"}]}, **INVENTORY)
    assert site.apply(wanted, **INVENTORY)["changed"]


def test_other_errors_get_no_advice(site: Site) -> None:
    site.apply({**BASE, "network_nics": [nic("old", 11), nic("listed", 12)]}, **INVENTORY)
    site.apply({"network_nics": [nic("theirs", 13)]}, origin="other")
    nics = [nic("listed", 12), nic("a", 11), nic("b", 12), nic("c", 13)]
    errors = faults(site, {**BASE, "network_nics": nics})
    advised = {fault.path.partition(".")[0]: advice(fault) for fault in errors if fault.path.startswith("network_nics")}
    assert advised == {"network_nics[0]": [], "network_nics[1]": [DELETE_LEFTOVER], "network_nics[2]": [], "network_nics[3]": []}
    (limit,) = faults(site, BASE, prune={"delete": True, "only": ["NIC net1 old eth0"]}, max_deletes="0")
    assert limit.path == "max_deletes" and not advice(limit)
