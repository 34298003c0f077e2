# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The checks that precede the installation of a driver."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.runtimes import Docker, Podman, Runtime
from ansible_collections.overlay.ovn.plugins.module_utils.features.containers.task import run_container_driver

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
