# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _ping_routers module: ping logical routers from a gateway host, so that they learn its MAC address."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from typing import Any

from ...system.commands import PROBE_TIMEOUT, CommandError, run

ARGUMENTS = {"routers": {"type": "list", "elements": "dict", "required": True}}
# A new router answers only after ovn-controller has installed its flows. Each attempt takes up to a second.
ATTEMPTS = 8
CONCURRENT_PINGS = 50


def run_ping_routers(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    routers = [] if check_mode else params["routers"]
    with ThreadPoolExecutor(CONCURRENT_PINGS) as pool:
        return {
            "changed": False,
            "unanswered": [each["address"] for each, answered in zip(routers, pool.map(_answers, routers)) if not answered],
        }


def _answers(router: dict[str, Any]) -> bool:
    for _attempt in range(1 if router["optional"] else ATTEMPTS):
        try:
            run("ping", "-nq", "-c1", "-W1", *router["through"], "--", router["address"], timeout=PROBE_TIMEOUT)
            return True
        except CommandError as exc:
            if "packets transmitted" not in exc.output:  # The host has no route to the router, or no ping program.
                break
    return False
