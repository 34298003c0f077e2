# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which chassis a gateway reports as lost, and which reports count."""

from __future__ import annotations

from types import SimpleNamespace

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.fence import Fence
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.peers import (
    EXPIRED,
    FIRST_CONTACT,
    LostPeers,
    encoded,
    lost_chassis,
    read_peers,
)
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.pools import credible_reports
from ansible_collections.overlay.ovn.plugins.module_utils.host.chassis.keys import KEYS

pytestmark = pytest.mark.once
UP, LOST, NEVER_UP, RETURNING = ("up", EXPIRED), ("down", EXPIRED), ("down", "No Diagnostic"), ("init", EXPIRED)


def tunnel(chassis, session, **bfd):
    interface = SimpleNamespace(bfd={"enable": "true", **bfd}, bfd_status=dict(zip(("state", "diagnostic"), session)))
    return SimpleNamespace(external_ids={"ovn-chassis-id": f"{chassis}@198.18.0.2%198.18.0.1"}, interfaces=[interface])


@pytest.mark.parametrize(
    ("ports", "expected"),
    [
        ([tunnel("a", UP), tunnel("b", LOST)], {"b"}),
        ([tunnel("a", LOST), tunnel("b", LOST)], set()),
        ([tunnel("a", UP), tunnel("b", NEVER_UP), tunnel("c", RETURNING), tunnel("d", ())], set()),
        ([tunnel("a", UP), tunnel("b", LOST, enable="false")], set()),
        ([tunnel("a", UP), tunnel("a", LOST), tunnel("b", LOST), tunnel("b", NEVER_UP)], {"b"}),
    ],
    ids=["crash", "isolated", "booting", "disabled", "several tunnels"],
)
def test_only_an_expired_session_of_a_connected_gateway_counts(ports, expected):
    assert read_peers(ports).silent == expected


@pytest.mark.parametrize(("bfd", "interval"), [({}, 1), ({"min_rx": "200"}, 1), ({"min_rx": "4000"}, 4)])
def test_sessions_that_expire_within_one_interval_are_no_report(bfd, interval):
    one, both = (read_peers([tunnel("a", first, **bfd), tunnel("b", LOST, **bfd)]) for first in (UP, LOST))
    peers = LostPeers([])
    assert not peers.update(one, 0) and not peers.update(one, interval) and not peers.update(both, interval + 0.01)
    assert not peers.update(one, 100) and peers.update(one, peers.deadline(100)) == {"b"}
    assert LostPeers(["b"]).update(one, 0) == {"b"}, "a restart keeps the report"


def test_a_lost_carrier_gets_as_long_as_a_crash():
    assert read_peers([]).detection_time == read_peers([tunnel("a", UP)]).detection_time == 3
    assert read_peers([tunnel("a", LOST, min_rx="200", min_tx="200", mult="3")]).detection_time == 0.6


@pytest.mark.parametrize(
    ("history", "closed"),
    [
        ([(LOST, LOST)], True),
        ([(LOST, NEVER_UP)], True),
        ([(LOST, LOST), (NEVER_UP, RETURNING)], True),
        ([(LOST, LOST), (LOST, UP)], False),
        ([(LOST,)], False),
        ([(NEVER_UP, NEVER_UP)], False),
        ([(LOST, LOST), ()], False),
    ],
    ids=["isolated", "a peer was down", "ovs-vswitchd restarts", "back", "last gateway", "others join", "ovn-controller is elsewhere"],
)
def test_when_the_fence_is_closed(history, closed, tmp_path):
    fence = Fence(tmp_path, str(tmp_path))
    for sessions in history:
        fence.follow(read_peers(map(tunnel, "ab", sessions)))
    assert fence.is_closed == closed


def test_a_chassis_that_has_never_answered_is_reported_later():
    booting, peers = read_peers([tunnel("a", UP), tunnel("b", NEVER_UP), tunnel("c", RETURNING)]), LostPeers([])
    assert not peers.update(booting, 0) and not peers.update(booting, FIRST_CONTACT)
    assert peers.update(booting, peers.deadline(FIRST_CONTACT)) == {"b"}
    assert not peers.update(read_peers([tunnel("a", UP), tunnel("b", UP)]), 100)
    assert not read_peers([tunnel("a", NEVER_UP), tunnel("b", NEVER_UP)]).unseen


def test_the_report_survives_odd_names_and_the_chassis_module():
    names = {"a:b", "c,d=e", "100%"}
    report = f"overlay_lost_chassis={':'.join(encoded(names))}"
    (key,) = (each for each in KEYS if each.option == "cms_options")
    options = key.read({"rack": "1"}, [], exact=True, append=False).apply(f"old=1,{report}")
    assert options == f"{report},rack=1" and lost_chassis({"ovn-cms-options": options}) == names


def test_the_last_report_of_a_lost_gateway_is_ignored():
    rows = [SimpleNamespace(name=name, other_config={"ovn-cms-options": f"overlay_lost_chassis={lost}"}) for name, lost in ("ab", "bc")]
    assert credible_reports(rows) == {("a", "b")}
