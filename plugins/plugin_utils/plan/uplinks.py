# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate and prepare the uplinks of one host."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..contract.step import Context, PlanError, StepResult
from ..runtime import run_state
from ..runtime.survey import checks
from ..settings.contributions import firewall_refusal
from ..settings.networks import PREDICTED_UPLINKS
from ..settings.uplinks import Uplinks
from ..settings.work import Work
from ..summary import journal
from .chassis import needs_new_bridge

# By host: the uplinks that the uplink role was given. The host lacks those that the role did not attach.
EXAMINED_UPLINKS: run_state.Key[list[str]] = run_state.Key("run/uplinks.examined")


def validate(context: Context) -> None:
    """Reject managed bridges that conflict with the host, its firewall or each other. This works without Open vSwitch."""
    if not context.site.run.removing and (managed := Uplinks(context.site).managed):
        result = context.module("survey", {"checks": checks([{"uplinks": managed}], "managed_bridges")})["checks"][0]["result"]
        if result.get("failed"):
            raise PlanError(f"ovn_uplinks: {result['msg']}")
        blocking = result.get("blocking", ())
        bridges = ", ".join(sorted({each["bridge"] for each in blocking}))
        if error := firewall_refusal(context.site, blocking, f"the new managed bridge {bridges}"):
            raise PlanError(error)
        for warning in result.get("firewalls", ()):
            journal.notice(warning)


class UplinkWork(StepResult):
    packages: list[str]
    uplinks: list[dict[str, Any]]


def prepare(context: Context) -> UplinkWork:
    """Return the `packages` that the host needs, and the `uplinks` to attach or detach."""
    site = context.site
    if site.host.skipped:
        return {"packages": [], "uplinks": []}
    uplinks = Uplinks(site)
    run_state.save(EXAMINED_UPLINKS.of(site.host.name), [each["name"] for each in site.resources.uplinks])
    if not Work(site).plan:
        validate(context)
    # The networks of a decommissioned host stay, on other gateways. In check mode, all networks stay.
    removal = {"state": "absent", "force": site.run.check_mode or site.variables.flag("__uplink_decommissioned")}
    options = removal if site.run.removing else {"wait_timeout": site.variables.value("ovn_wait_timeout", 60)}
    wanted = [context.with_defaults("uplink", {**each, **options}) for each in uplinks.arguments]
    predicted = [] if site.run.removing else [each for each in wanted if site.host.missing or needs_new_bridge(context, "uplink", each)]
    for uplink in predicted:
        for change in _changes(uplink):
            journal.predict(site.host.name, change)
    applied = [] if site.host.missing else [each for each in wanted if each not in predicted]
    if predicted and not site.host.missing:
        run_state.append(PREDICTED_UPLINKS, (site.host.system_id, [each["name"] for each in predicted]))
    if site.host.missing:
        context.lines.append(f"Open vSwitch is not installed on {site.host.name} yet, so this run skips its uplinks.")
    return {"changed": bool(predicted), "packages": [] if site.run.removing else uplinks.packages, "uplinks": applied}


def _changes(uplink: dict[str, Any]) -> Iterator[str]:
    """Yield what attaching an uplink does on a host that has none yet."""
    if (bridge := uplink.get("managed_bridge")) is not None:
        yield f"add bridge {uplink['parent']} with its nftables rules and dnsmasq service"
        for version in (4, 6):
            if (address := bridge.get(f"ipv{version}_address", "none")) != "none" and bridge.get(f"ipv{version}_routing", True):
                yield f"enable IPv{version} forwarding for the whole host"
                if bridge.get(f"ipv{version}_nat"):
                    yield f"add NAT rule for {address}"
    yield f"attach uplink {uplink['name']} to {uplink.get('parent', 'its parent')}"
