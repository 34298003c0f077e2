# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A verdict depends only on the ACLs of the sender and the receiver, which are on different chassis here."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from conftest import FAMILIES, INSTANCES, address, arrives, knock, listening, owning

# What the ACLs guard and guard-incus do with each port.
OPEN, CLOSED, CLIENTS_ONLY = 80, 83, 8004
PORTS = (OPEN, CLOSED, CLIENTS_ONLY)
GUARDED = pytest.mark.parametrize("receiver", ["v1", "v2"], ids=["lxd", "incus"])


@pytest.fixture(scope="module", autouse=True)
def servers() -> Iterator[None]:
    with listening("v1", *PORTS), listening("v2", *PORTS), listening("v3", *PORTS):
        yield


def open_ports(sender: str, receiver: str, version: int) -> list[int]:
    """Return the ports that accept a connection. All others must reject it."""
    assert INSTANCES[sender].host != INSTANCES[receiver].host
    target, accepted = address(receiver, version), f"{receiver} {address(sender, version)}"
    answers = knock(sender, *(f"tcp,{target},{port}" for port in PORTS))
    assert set(answers) <= {accepted, "refused"}, answers
    return [port for port, answer in zip(PORTS, answers) if answer == accepted]


@FAMILIES
def test_egress_rule_does_not_open_a_peer_nic_with_the_same_acl(version: int) -> None:
    assert open_ports("g3", "v3", version) == []


@FAMILIES
@GUARDED
def test_egress_rule_does_not_open_other_nics_of_the_peer(receiver: str, version: int) -> None:
    assert open_ports("g3", receiver, version) == [OPEN, CLIENTS_ONLY]


@FAMILIES
@GUARDED
def test_same_address_in_another_tenant_grants_nothing(receiver: str, version: int) -> None:
    assert address("g6", version) == address("t1", version)
    assert open_ports("g6", receiver, version) == [OPEN]


@FAMILIES
def test_a_forged_address_does_not_match_an_acl_name(version: int) -> None:
    door, trusted = f"tcp,{address('v1', version)},{CLIENTS_ONLY}", address("g3", version)
    with owning("g5", trusted):
        assert not arrives("v1", trusted, lambda: knock("g5", door, source=trusted))
    assert arrives("v1", trusted, lambda: knock("g3", door))
