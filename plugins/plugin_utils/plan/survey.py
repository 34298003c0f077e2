# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare each host with the inventory in one module run. A stage is the name of a role."""

from __future__ import annotations

from dataclasses import asdict, dataclass, field
from typing import Any

from ..contract.step import Context
from ..runtime import run_state
from ..runtime.survey import host_state
from ..settings.central import Central
from ..settings.chassis import Chassis
from ..settings.nics import HostNics
from ..settings.pki import Pki
from ..settings.uplinks import Uplinks
from ..settings.work import REGISTERS, SCOPE, SURVEY_RESULTS
from . import approval, control_plane, deletion, deployment, features, packages, play_order, role_arguments, validation
from .detection import require_root
from .hosts import UNPRIVILEGED
from .networks import Validation
from .site_tags import selected_tags

# The settings of each stage, and the tags of the site playbook that select it, in the order in which the stages run.
STAGES: dict[str, tuple[Any, set[str]]] = {
    "pki": (Pki, {"central", "chassis"}),
    "central": (Central, {"central"}),
    "chassis": (Chassis, {"chassis"}),
    "uplink": (Uplinks, {"uplinks"}),
    # The networks stage detaches deleted NICs.
    "instance_nic": (HostNics, {"nics", "networks"}),
}
HOST_STATE: run_state.Key[dict[str, Any]] = run_state.Key("run/state")


@dataclass(frozen=True)
class Scope:
    """What this run applies, and what is worth comparing."""

    tags: list[str]
    # The hosts of each selected stage, and of each selected feature.
    hosts: dict[str, list[str]]
    features: dict[str, list[str]]
    # The stages whose desired state is known. All hosts of the other stages have work.
    surveyed: list[str]
    northbound_read: bool

    @classmethod
    def load(cls) -> Scope:
        return cls(**run_state.require(SCOPE))


@dataclass(frozen=True)
class HostState:
    """The outcome of one host's survey."""

    converged: list[str] = field(default_factory=list)
    # The first difference.
    reason: str = ""
    optional_roles: list[str] = field(default_factory=list)
    has_managed_bridges: bool = False
    has_firewall: bool = False
    # A digest of the host's variables and of the difference, for the plan ID.
    digest: str = ""

    @classmethod
    def load(cls, host: str) -> HostState:
        return cls(**run_state.load(HOST_STATE.of(host), {}))


def validate(context: Context) -> None:
    """Fail if a chassis lacks root privileges, the inventory is invalid, or its deletion is not confirmed."""
    play_order.start(context)
    deletion.require_confirmation(context)
    require_root(sorted(run_state.items(UNPRIVILEGED)))
    validation.inventory(context)
    role_arguments.check_network_role(context)


def read(context: Context) -> None:
    """Read from one host what the desired state of the others depends on."""
    control_plane.read(context)
    features.read_host(context)


def select(context: Context) -> None:
    """Save the scope of the run, or read the host in the option `delegate` if its feature is in that scope."""
    if not (delegate := context.options.get("delegate")):
        _save_scope(context)
        features.prepare_survey(context.site, Scope.load().features)
    elif run_state.load(SCOPE) and Scope.load().features.get(delegate["feature"]):
        features.read_delegate(context, delegate["feature"], delegate["host"])


def _save_scope(context: Context) -> None:
    site = context.site
    tags = selected_tags(context)
    control = control_plane.compare(site)
    managed = any(site.hostvars[host].flag("ovn_manage_services", True) for host in site.hosts.central)
    members = {"pki": set(site.hosts.active if control.tls else ()), "central": set(site.hosts.central if managed else ())}
    in_service = set(site.hosts.chassis) - set(site.stored.evacuated)
    hosts = {
        stage: [host for host in site.hosts.active if host in members.get(stage, in_service) and tags & selecting]
        for stage, (_settings, selecting) in STAGES.items()
    }
    settled, read = control.central_settled or not hosts["central"], bool(site.stored.membership and Validation.load().plan)
    worthwhile = {"pki": control.pki_settled, "central": settled}
    surveyed = [stage for stage in STAGES if worthwhile.get(stage, settled and read) and not site.run.removing]
    run_state.save(SCOPE, asdict(Scope(sorted(tags), hosts, features.enabled(site, tags), surveyed, read)))


def compare(context: Context) -> None:
    """Run the checks of one host, and save its state and the results that later roles need."""
    site, scope = context.site, Scope.load()
    host = site.host.name
    stages = [stage for stage in scope.surveyed if host in scope.hosts[stage]]
    optional = features.survey_checks(site, scope.features) if "central" in scope.surveyed else {}
    checks = [{**check, "stage": stage} for stage in stages for check in STAGES[stage][0](site).checks()]
    installable = packages.installable(site.host, packages.needed(site, {**scope.hosts, **scope.features}))
    survey = context.module(
        "survey", {"checks": [*checks, *(check for own in optional.values() for check in own), *installable, deployment.check(site)]}
    )
    deployment.record(site, survey["checks"].pop()["result"])
    if installable:
        packages.record(site.host, survey["checks"].pop()["result"])
    survey["checks"] += features.review(site, optional, survey["checks"])
    state = host_state(survey, stages)
    for of_feature in (host_state(survey, [name]) for name in optional):
        state.update(converged=state["converged"] + of_feature["converged"], reason=state["reason"] or of_feature["reason"])
    results = state.pop("results")
    state["has_firewall"] = survey.get("firewall", False)
    run_state.save(
        SURVEY_RESULTS.of(host),
        {
            REGISTERS["chassis"]: results.get("chassis", [{}])[0],
            REGISTERS["uplink"]: {"results": [each for each in results.get("uplink", ()) if "state" not in each["item"]]},
            REGISTERS["instance_nic"]: results.get("nics", [{}])[-1],
        },
    )
    digest = approval.host_digest(site, survey["checks"]) if approval.is_wanted(site) else ""
    run_state.save(HOST_STATE.of(host), asdict(HostState(**state, has_managed_bridges=bool(Uplinks(site).managed), digest=digest)))
