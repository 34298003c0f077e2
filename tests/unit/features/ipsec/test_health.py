# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A tunnel counts as connected only if encrypted packets arrive."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.ipsec import host, info, services
from ansible_collections.overlay.ovn.plugins.module_utils.system import xfrm
from ansible_collections.overlay.ovn.plugins.module_utils.system.host_changes import Host

pytestmark = pytest.mark.once
PEER = "198.18.0.2"


def count_packets(monkeypatch: pytest.MonkeyPatch, sent: int, received: int) -> None:
    monkeypatch.setattr(xfrm, "association_counts", lambda: {f"198.18.0.1 {PEER} 0x1": sent, f"{PEER} 198.18.0.1 0x2": received})
    monkeypatch.setattr(xfrm, "probe", lambda _peer: None)
    monkeypatch.setattr(xfrm, "block_policies", lambda: len(xfrm.BLOCK_SELECTORS))
    monkeypatch.setattr(services, "is_active", lambda _unit: True)
    monkeypatch.setattr(info, "HEALTH_WAIT", 0)


@pytest.mark.parametrize(
    ("packets", "probing", "earlier", "expected"),
    [
        ((1, 1), [PEER], [], []),
        pytest.param((1, 0), [PEER], [PEER], [], id="new keys reset the counters"),
        ((1, 0), [PEER], [], [("ipsec-not-receiving", "error")]),
        ((1, 0), [], [], [("ipsec-not-tested", "warning")]),
        ((0, 0), [PEER], [], [("ipsec-peer-down", "error")]),
    ],
)
def test_findings(
    monkeypatch: pytest.MonkeyPatch, packets: tuple[int, int], probing: list[str], earlier: list[str], expected: list[object]
) -> None:
    count_packets(monkeypatch, *packets)
    result = info._health(info.Switch(tunnels={PEER: True}), probing, earlier)
    assert [(each["id"], each["severity"]) for each in result["findings"] if each["id"] != "ipsec-certificate"] == expected
    assert result["lines"][0].startswith("0 of 1" if expected else "1 of 1")


def test_packets_from_before_the_test_do_not_count(monkeypatch: pytest.MonkeyPatch) -> None:
    count_packets(monkeypatch, 50, 50)
    before = xfrm.association_counts()
    for received in (50, 51):
        count_packets(monkeypatch, 52, received)
        findings = info._health(info.Switch(tunnels={PEER: True}), [PEER], [], before)["findings"]
        assert ("ipsec-not-receiving" in [each["id"] for each in findings]) == (received == 50)


def test_sending_does_not_verify_a_new_chassis(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    count_packets(monkeypatch, 1, 0)
    monkeypatch.setattr(host, "FACT", tmp_path / "fact")
    assert host._verify(Host(False, 0), [PEER, "198.18.0.3"]) == [PEER]
    assert not host.FACT.exists()
    assert host._verify(Host(False, 0), []) == host._verify(Host(False, 0), [PEER]) == []
    assert host.FACT.read_text() == host.VERIFIED
