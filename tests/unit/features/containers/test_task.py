# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The checks that precede the installation of a driver, and the update of its program."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers import restorer, task
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.runtimes import Docker, Podman, Runtime
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.task import run_container_driver
from ansible_collections.overlay.ovn.plugins.module_utils.host.containers.records import DRIVER
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.containers import Containers
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.planning import Inventory

pytestmark = pytest.mark.once


def podman(version: str, backend: str = "netavark", netavark: str = "1.14.0") -> dict[str, Any]:
    return {"version": {"Version": version}, "host": {"networkBackend": backend, "networkBackendInfo": {"version": f"netavark {netavark}"}}}


@pytest.mark.parametrize(
    ("runtime", "info", "network", "value"),
    [
        (Podman, podman("4.3.1"), "net1", "4.3.1"),
        (Podman, podman("4.9.3", netavark="1.4.0"), "net1", "1.4.0"),
        (Podman, podman("4.9.3", "cni"), "net1", "cni"),
        (Podman, podman("5.4.2"), "private", "private"),
        (Docker, {"ServerVersion": "19.03.15"}, "net1", "19.03.15"),
        (Docker, podman("5.4.2"), "net1", "Podman"),
        (Docker, {"ServerVersion": "20.10.24+dfsg1"}, "lan", "macvlan"),
    ],
)
def test_rejected(monkeypatch: pytest.MonkeyPatch, runtime: type[Runtime], info: dict[str, Any], network: str, value: str) -> None:
    monkeypatch.setattr(runtime, "info", info)
    monkeypatch.setattr(runtime, "networks", {"lan": "macvlan"})
    option = f"{runtime.name}_networks"
    with pytest.raises(InvalidInput) as error:
        run_container_driver(
            {"docker_networks": [], "podman_networks": [], "detached_nics": [], "state": "present", "timeout": 60, option: [network]}, True
        )
    assert [(fault.path, value in fault.message) for fault in error.value.faults] == [(option, True)]


@pytest.mark.parametrize(("installed", "networks", "is_drift"), [(True, ["net1"], False), (True, [], True), (False, ["net1"], True)])
def test_the_program_of_another_release_is_no_drift(monkeypatch, tmp_path, installed, networks, is_drift):
    monkeypatch.setattr(Podman, "info", podman("5.4.2"))
    monkeypatch.setattr(Podman, "networks", dict.fromkeys(networks, DRIVER))
    monkeypatch.setattr(Podman, "program", tmp_path / "plugin")
    monkeypatch.setattr(restorer, "SYSTEMD", tmp_path / "missing")
    monkeypatch.setattr(task, "find_program", lambda name: name)
    monkeypatch.setattr(Containers, "arguments", {})
    if installed:
        Podman.program.write_bytes(b"older")
    options = {"docker_networks": [], "podman_networks": ["net1"], "detached_nics": [], "state": "present", "timeout": 60}
    result = run_container_driver(options, True)
    differences = list(Containers(Inventory({"h0": {}}).site()).drift(SimpleNamespace(try_module=lambda _name, _arguments: result)))
    assert (result["changed"], bool(differences), bool(journal.read().notices)) == (True, is_drift, not is_drift)
