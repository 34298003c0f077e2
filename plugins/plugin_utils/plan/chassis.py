# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Predict the changes that modules cannot compute in check mode, because Open vSwitch, a bridge or a certificate does not exist yet."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..contract.step import Context, StepResult, succeeded
from ..runtime import run_state
from ..runtime.survey import checks
from ..settings.chassis import OVS_OBJECTS, Chassis
from ..summary import journal

CREATIONS = {
    "ovs_bridge": "add bridge {name}",
    "ovs_bond": "add bond {name} to bridge {bridge}",
    "ovs_patch": "add patch ports {name} and {peer} between bridges {bridge} and {peer_bridge}",
    "ovs_manager": "add OVSDB manager {target}",
}
BRIDGE_OPTIONS = ("bridge", "peer_bridge", "parent")
NEW_BRIDGES: run_state.Key[list[str]] = run_state.Key("run/new-bridges")


def predict_installation(context: Context) -> StepResult:
    """Report what the chassis role creates on a host without Open vSwitch."""
    host, variables = context.site.host, context.site.variables
    journal.predict(host.name, f"add bridge {variables.value('ovn_integration_bridge', 'br-int')} and register chassis {host.system_id}")
    for module, variable in OVS_OBJECTS.items():
        for each in variables.value(variable) or ():
            if each.get("state") != "absent":
                _predict(context, module, each)
    return {"changed": True}


def predict_tls(context: Context) -> StepResult:
    """Report whether the TLS settings would change. Unlike ovs_ssl, the survey does not warn about files that a real run creates first."""
    site = context.site
    wanted = checks([Chassis(site).ssl], "ovs_ssl", ovs_connection=site.host.ovs_connection)
    changed = succeeded(context.module("survey", {"checks": wanted})["checks"][0]["result"])["changed"]
    if changed:
        journal.predict(site.host.name, "configure TLS in Open vSwitch")
    return {"changed": changed}


class Ports(StepResult):
    ovs_bond: list[dict[str, Any]]
    ovs_patch: list[dict[str, Any]]


def prepare_ports(context: Context) -> Ports:
    """Return the items for `ovs_bond` and `ovs_patch` that the modules can apply, and report the others.

    The option `bridges` contains the results of the ovs_bridge module.
    """
    site = context.site
    added = [
        each["item"]["name"]
        for each in context.options["bridges"]
        if each["changed"] and each["plan"]["kinds"].get("Bridge", {}).get("add")
    ]
    run_state.save(NEW_BRIDGES.of(site.host.name), added if site.run.check_mode else [])
    result: Ports = {"changed": False, "ovs_bond": [], "ovs_patch": []}
    for module, applied in (("ovs_bond", result["ovs_bond"]), ("ovs_patch", result["ovs_patch"])):
        for each in site.variables.value(OVS_OBJECTS[module]) or ():
            if needs_new_bridge(context, module, {**each, "ovs_connection": site.host.ovs_connection, "require_bridge": True}):
                _predict(context, module, each)
                result["changed"] = True
            else:
                applied.append(each)
    return result


def needs_new_bridge(context: Context, module: str, arguments: Mapping[str, Any]) -> bool:
    """Return whether a module fails only because it refers to bridges that this dry run would create."""
    added = run_state.load(NEW_BRIDGES.of(context.site.host.name), [])
    options = {name for name in BRIDGE_OPTIONS if arguments.get(name) in added}
    faults = context.try_module(module, arguments).get("faults", []) if options else []
    return bool(faults) and all(fault["path"] in options for fault in faults)


def _predict(context: Context, module: str, arguments: Mapping[str, Any]) -> None:
    """An item that lacks a required option is rejected by the real run."""
    names = {option: arguments.get(option) for option in ("name", "peer", "target", *BRIDGE_OPTIONS)}
    journal.predict(context.site.host.name, CREATIONS[module].format(**names))
