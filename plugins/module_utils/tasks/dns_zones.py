# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _dns_zones module: update the zones of NSD with the options that the dns_zone role last applied."""

from __future__ import annotations

import hashlib
import json
from functools import partial
from pathlib import Path
from typing import Any

from ..arguments import TIMEOUT
from ..errors import Refused
from ..run import Task
from ..runtime.nested import perform_nested
from ..system.host_changes import read
from ..system.units import Systemd, restart_marker

# A list with the options of the network_zone module for each zone.
MANIFEST = Path("/etc/nsd/overlay-ovn/zones.json")
SERVICE = "nsd.service"
ARGUMENTS = TIMEOUT
CHECK_ARGUMENTS = {**ARGUMENTS, "configuration": {"type": "path", "required": True}, "secret_digest": {"type": "str", "required": True}}


def configuration_digest(text: str) -> str:
    """Return a digest of an NSD configuration, which contains keys, without its comments."""
    return hashlib.sha256("\n".join(line for line in text.splitlines() if line and not line.startswith("#")).encode()).hexdigest()


def run_dns_zones(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Return the module's result. The import is local, because every playbook loads this file on the controller."""
    from . import network_zone

    task = Task(network_zone.ARGUMENTS, partial(network_zone.run_network_zone, is_stored=True))
    systemd, zones = Systemd(params["timeout"]), _zones()
    (service,) = systemd.states(SERVICE)
    marker = restart_marker(SERVICE)
    outdated: list[str] = []
    diff: list[dict[str, str]] = []
    try:
        for zone in zones:
            if (
                (result := perform_nested(task, {**zone, "timeout": params["timeout"]}, check_mode))["changed"]
                or service.active
                and marker.exists()
            ):
                outdated.append(zone["name"])
                diff += result.get("diff", ())
    finally:
        # After an error in a later zone, the next run would find these files unchanged.
        if outdated and service.active and not check_mode:
            marker.touch()
            systemd.reload(SERVICE)
            marker.unlink(missing_ok=True)
    return {
        "changed": bool(outdated),
        "diff": diff,
        "zones": [zone["name"] for zone in zones],
        "outdated": outdated,
        "running": service.active,
    }


def run_check(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Compare the configuration and the zone files for the survey."""
    if configuration_digest(read(Path(params["configuration"]))) != params["secret_digest"]:
        return {"changed": True, "msg": "the configuration of NSD differs from the inventory"}
    outdated = run_dns_zones(params, True)["outdated"]
    return {"changed": bool(outdated), "msg": "; ".join(f"the DNS zone {name} is outdated" for name in outdated)}


def _zones() -> list[dict[str, Any]]:
    try:
        return json.loads(read(MANIFEST) or "[]")
    except ValueError as exc:
        raise Refused(f"{MANIFEST} is not valid JSON. Run the site playbook to write it again.") from exc
