# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The container_driver and container_info modules."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from ..errors import Fault, InvalidInput
from ..finding import UNKNOWN, Finding
from ..host.links.names import nic_link
from ..host_changes import Host
from ..system.commands import CommandError, find_program
from .records import DOCKER, DRIVER, PODMAN, RUNTIMES, holding_namespace, read_nics
from .runtimes import Docker, Podman, Runtime
from .status import Inspection, driver_findings

INFO_ARGUMENTS = {"timeout": {"type": "int", "default": 120}}
ARGUMENTS = {
    **INFO_ARGUMENTS,
    **{f"{runtime}_networks": {"type": "list", "elements": "str", "default": []} for runtime in RUNTIMES},
    "detached_nics": {"type": "list", "elements": "str", "default": []},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}
NETWORK_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]*")
# The values of --network that select a mode instead of a network.
MODES = {DOCKER: {"bridge", "container", "default", "host", "none"},
         PODMAN: {"bridge", "container", "default", "host", "none", "ns", "pasta", "private", "slirp4netns"}}


def run_container_driver(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the container_driver module and return its result."""
    host = Host(check_mode, params["timeout"])
    wanted = {runtime: _wanted_networks(runtime.name, params) for runtime in (Docker(host), Podman(host))}
    faults = [Fault(f"{runtime.name}_networks", text) for runtime, names in wanted.items() if names for text in _errors(runtime, names)]
    if faults:
        raise InvalidInput(faults)
    for runtime, names in wanted.items():
        if names or runtime.program.exists():
            _apply(runtime, names)
    return {**host.result(), "installed": any(wanted.values())}


def _wanted_networks(runtime: str, params: dict[str, Any]) -> list[str]:
    if params["state"] == "absent":
        return []
    detached = {holding_namespace(nic_link(port)) for port in params["detached_nics"]}
    return sorted({*params[f"{runtime}_networks"], *(nic.network for nic in read_nics(runtime) if nic.netns not in detached)})


def _errors(runtime: Runtime, names: list[str]) -> Iterator[str]:
    title = runtime.name.title()
    try:
        existing, reason = runtime.networks, runtime.unmet_requirement()
    except CommandError as exc:
        yield f"NICs of type {runtime.name} need a working {title}. {exc.reason} Install and start {title}, or change the type of the NICs."
        return
    if reason:
        yield reason
    for name in names:
        if name in MODES[runtime.name] or not NETWORK_NAME.fullmatch(name):
            yield f"{name!r} is reserved or invalid as the name of a {title} network. Rename the OVN network."
        elif existing.get(name, DRIVER) != DRIVER:
            yield f"{title} already has a network {name} with the driver {existing[name]}. Delete that network, or rename the OVN network."


def _apply(runtime: Runtime, names: list[str]) -> None:
    existing = {name for name, driver in runtime.networks.items() if driver == DRIVER} if find_program(runtime.name) else set()
    if names or existing and not runtime.driver_is_ready():
        runtime.install_driver()
    for name in sorted(existing.difference(names)):
        runtime.delete_network(name)
    for name in sorted(set(names) - existing):
        runtime.create_network(name)
    if not names and runtime.host.announce(f"Delete the {runtime.name.title()} network driver."):
        runtime.remove_driver()


def run_container_info(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Run the container_info module and return its result."""
    host = Host(True, params["timeout"])
    nics: list[dict[str, Any]] = []
    findings: list[Finding] = []
    for runtime in (Docker(host), Podman(host)):
        if not (networks := sorted({nic.network for nic in read_nics(runtime.name)})):
            continue
        try:
            findings += driver_findings(runtime, networks)
            inspection = Inspection(runtime)
            findings += inspection.findings()
            states = [(nic, state, inspection.private_names(nic)) for nic, state in inspection.states]
        except CommandError as exc:
            findings.append(Finding("container-nic", f"cannot check the containers: {exc.reason}", f"Start {runtime.name.title()}.", UNKNOWN))
            states = [(nic, "unknown", []) for nic in read_nics(runtime.name)]
        nics += [{"runtime": nic.runtime, "instance": nic.instance, "network": nic.network, "state": state, "private_names": names}
                 for nic, state, names in states]
    return {"changed": False, "nics": nics, "findings": [each._asdict() for each in findings]}
