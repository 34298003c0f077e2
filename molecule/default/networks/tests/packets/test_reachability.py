# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The simulation and the reachability module agree with real packets, for each instance probing all others."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest
from conftest import DOCUMENT, OUTSIDE, address, knock, listening, task
from lab import comes_true, host

# A probe: its source, destination address and port.
Pair = tuple[str, str, int]
PORTS = (80, 8004)
# One instance of each network, and all whose ACLs differ.
WHO = ("w1", "w2", "w3", "a1", "o1", "p1", "g1", "g2", "g3", "g4", "g5", "r1", "r2", "q1")
PUBLISHED = [each["listen_address"] for each in DOCUMENT["network_forwards"] + DOCUMENT["network_load_balancers"]]
# This change allows some connections and blocks others.
CHANGE = {
    "network_acls": [
        {"name": "nothing", "ingress": [{"action": "allow", "source": ["@internal"]}], "egress": [{"action": "allow"}]},
        {"name": "published", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": ["8004"]}]},
    ]
}


@pytest.fixture(scope="module", autouse=True)
def servers() -> Iterator[None]:
    """Start a server in every instance, and let the outside host route between the networks."""
    routing = "net.ipv6.conf.all.forwarding"
    with ExitStack() as opened:
        host(OUTSIDE).check_output(f"sysctl -q -w {routing}=1")
        opened.callback(host(OUTSIDE).run, f"sysctl -q -w {routing}=0")
        for name in WHO:
            opened.enter_context(listening(name, *PORTS))
        yield


def reached(pairs: list[Pair], result: dict) -> set[Pair]:
    return {pair for pair, each in zip(pairs, result["expectations"], strict=True) if each["connections"][0]["reached"]}


def expected(pairs: list[Pair], open_ones: Collection[Pair]) -> list[dict]:
    return [
        {
            "from": address(who, 6 if ":" in there else 4) if who == OUTSIDE else who,
            "to": there,
            "port": port,
            "direct": True,
            "reachable": (who, there, port) in open_ones,
        }
        for who, there, port in pairs
    ]


def answered(pairs: Collection[Pair]) -> set[Pair]:
    def by(who: str) -> list[Pair]:
        own = [pair for pair in pairs if pair[0] == who]
        said = knock(who, *(f"tcp,{there},{port}" for _who, there, port in own))
        return [pair for pair, answer in zip(own, said) if answer.partition(" ")[0] in WHO]

    with ThreadPoolExecutor(3) as several:
        return {pair for some in several.map(by, {pair[0] for pair in pairs}) for pair in some}


def test_simulation_flows_and_packets_agree() -> None:
    targets = [(who, address(who, version)) for who in WHO for version in (4, 6)] + [("", each) for each in PUBLISHED]
    pairs = [(who, there, port) for who in (*WHO, OUTSIDE) for target, there in targets if target != who for port in PORTS]
    simulated = task("networks", "--check", **CHANGE, expectations=expected(pairs, ()), unmet="warn")
    predicted, seen = reached(pairs, simulated), set()
    assert 100 < len(predicted) < len(pairs) - 100 and sum(len(each["changes"]) for each in simulated["expectations"]) > 20
    previous = task("networks", **CHANGE, return_previous=True, wait="hv")["previous"]
    try:
        assert reached(pairs, task("reachability", expectations=expected(pairs, predicted))) == predicted
        # The first packet to an instance needs neighbour resolution. After that, no reply means that the connection is blocked.
        comes_true(lambda: seen.update(answered(predicted - seen)) or seen == predicted, 90)
        assert not sorted((seen | answered(set(pairs) - predicted)) ^ predicted)
    finally:
        task("networks", **previous, wait="hv")
