# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The bgp_speaker module with a simulated FRR."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError, Refused
from ansible_collections.overlay.ovn.plugins.module_utils.features.bgp import speaker
from ansible_collections.overlay.ovn.plugins.module_utils.features.bgp.daemon import Daemon
from ansible_collections.overlay.ovn.plugins.module_utils.system import units
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.bgp.status import status_report

from ....support.commands import mock_run

pytestmark = pytest.mark.once
FIRST, SECOND = "198.18.0.1", "198.18.0.2"
PARAMS = {
    **dict.fromkeys(speaker.ARGUMENTS),
    "state": "present",
    "timeout": 1,
    "asn": 65000,
    "router_id": "198.18.0.11",
    "peers": [{"address": address, "asn": 65001, "uplinks": ["A"]} for address in (FIRST, SECOND)],
    "routes": {"A": {"10.1.0.0/24": "198.18.1.100", "fd42:1::/64": "fd42:18:1::100"}, "B": {"10.2.0.0/24": "198.18.2.100"}},
}
BOTH, OURS = {"advertisedAndReceived": True}, {"advertised": True}


@dataclass
class Frr:
    """Records the steps of the module, and answers its queries."""

    steps: list[str] = field(default_factory=list)
    config: str = ""
    rejects: bool = False
    neighbors: dict[str, Any] = field(default_factory=dict)

    def read_commands(self, lines: list[str], *options: str) -> None:
        self.steps.append("validate" if "--dryrun" in options else "load")
        if "--dryrun" not in options:
            self.config = "\n".join(lines)
        elif self.rejects:
            raise OvnError("Unknown command")

    def show(self, subject: str) -> str:
        return self.config if subject == "running-config" else json.dumps(self.neighbors)


@pytest.fixture
def frr(monkeypatch: pytest.MonkeyPatch) -> Frr:
    simulated = Frr()

    def write_file(_path: Path, _text: str) -> None:
        simulated.steps.append("write")

    monkeypatch.setattr(Daemon, "_read_commands", simulated.read_commands)
    monkeypatch.setattr(Daemon, "_show", simulated.show)
    monkeypatch.setattr(Daemon, "_run", lambda *_command: "")
    mock_run(monkeypatch, units, "ActiveState=active UnitFileState=enabled")
    monkeypatch.setattr(speaker, "find_bgpd", lambda: "bgpd")
    monkeypatch.setattr(speaker, "read_text", lambda _path: "")
    monkeypatch.setattr(speaker, "write_file", write_file)
    return simulated


def test_a_dry_run_without_frr_predicts_the_start_of_the_service(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(speaker, "find_bgpd", lambda: None)
    assert speaker.run_bgp_speaker(PARAMS, True)["changes"] == ["start overlay-ovn-bgp.service"]


def test_frr_validates_the_configuration_before_it_is_loaded_or_written(frr: Frr) -> None:
    speaker.run_bgp_speaker(PARAMS, False)
    assert frr.steps[:3] == ["validate", "load", "write"]


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_rejected_configuration_changes_nothing(frr: Frr, check_mode: bool) -> None:
    frr.rejects = True
    with pytest.raises(Refused):
        speaker.run_bgp_speaker(PARAMS, check_mode)
    assert frr.steps == ["validate"]


@pytest.mark.parametrize(
    ("capabilities", "missing"),
    [
        ({FIRST: (BOTH, BOTH)}, []),
        ({FIRST: (BOTH, OURS)}, ["ipv6"]),
        ({FIRST: (OURS, BOTH)}, ["ipv4"]),
        pytest.param({FIRST: (OURS, OURS)}, ["ipv6"], id="no multiprotocol capability"),
        pytest.param({FIRST: (BOTH, OURS), SECOND: (OURS, BOTH)}, [], id="one session for each family"),
        pytest.param({}, [], id="no established session"),
    ],
)
def test_status_reports_a_family_that_no_session_carries(frr: Frr, capabilities: dict[str, Any], missing: list[str]) -> None:
    frr.neighbors = {
        address: {
            "bgpState": "Established",
            "neighborCapabilities": {"multiprotocolExtensions": dict(zip(("ipv4Unicast", "ipv6Unicast"), each))},
        }
        for address, each in capabilities.items()
    }
    result = speaker.run_bgp_speaker(PARAMS, False)
    assert result["missing_families"] == [{"uplink": "A", "family": family} for family in missing]
    assert [each["id"] for each in status_report(result)["findings"]].count("bgp-family-missing") == len(missing)


@pytest.mark.parametrize("password", ["first", "second", None])
def test_the_survey_notices_another_password(frr: Frr, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, password: str | None) -> None:
    def settings(value: str | None) -> dict[str, Any]:
        return {**PARAMS, "peers": [{**peer, "password": value} for peer in PARAMS["peers"]]}

    files: dict[Path, str] = {}
    monkeypatch.setattr(speaker, "SETTINGS_FILE", tmp_path)
    monkeypatch.setattr(speaker, "write_file", files.__setitem__)
    monkeypatch.setattr(speaker, "read_text", lambda path: files.get(Path(path), ""))
    speaker.run_bgp_speaker(settings("first"), False)
    result = speaker.run_check({**PARAMS, "secret_digest": speaker._speaker(settings(password)).password_digest()}, True)
    assert result["changed"] == (password != "first") and "first" not in str(result)


def test_the_next_run_completes_an_interrupted_restart(frr: Frr, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    files: dict[Path, str] = {}
    marker = tmp_path / "marker"

    def write_file(path: Path, text: str) -> None:
        files[path] = text
        if path == marker:
            marker.touch()

    def fail(_daemon: Daemon) -> None:
        raise OvnError("Interrupted")

    monkeypatch.setattr(speaker, "restart_marker", lambda _unit: marker)
    monkeypatch.setattr(speaker, "write_file", write_file)
    monkeypatch.setattr(speaker, "read_text", lambda path: files.get(Path(path), ""))
    monkeypatch.setattr(Daemon, "restart", fail)
    with pytest.raises(OvnError):
        speaker.run_bgp_speaker(PARAMS, False)
    # The files and the running configuration are now up to date, so only the marker shows that the restart is due.
    monkeypatch.setattr(Daemon, "restart", lambda _daemon: marker.unlink())
    assert speaker.run_bgp_speaker(PARAMS, False)["changes"] == ["restart overlay-ovn-bgp.service"]
    assert not speaker.run_bgp_speaker(PARAMS, False)["changed"]
