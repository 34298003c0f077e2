# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The network drivers of Docker and Podman."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.host.containers.records import DOCKER, PODMAN, RUNTIMES
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import ABSENT
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.places import instance_hosts

from ..contract.feature import Event, Feature
from ..contract.record import line_for
from ..contract.step import Context, Result
from ..inventory.container_pools import VARIABLE as POOLS
from ..runtime import run_state
from ..runtime.survey import Check, checks
from ..settings.exports import exported
from ..settings.nics import SHARE
from ..settings.work import Work
from ..summary import journal

ASSIGNMENT: run_state.Key[dict[str, list[dict[str, Any]]]] = run_state.Key("run/containers")
# The instances of each network that has container NICs.
NAMES: run_state.Key[dict[str, list[str]]] = run_state.Key("run/containers-names")
Assignment = dict[str, list[dict[str, Any]]]


class Containers(Feature):
    """A host uses the feature while the inventory gives it a pool, or a NIC of type docker or podman."""

    name = "containers"
    enabled_by = "the Docker and Podman networks for ovn_instances and ovn_container_pools"
    tags = ("nics",)
    outlasts_networks = True
    events = {Event.NETWORKS_CHANGED: "refresh"}

    @exported
    def docker_networks(self) -> list[str]:
        return self._networks(DOCKER)

    @exported
    def podman_networks(self) -> list[str]:
        return self._networks(PODMAN)

    @exported
    def pools(self) -> list[dict[str, Any]]:
        return [each for each in self._items if "instance" not in each]

    @property
    def resource_list(self) -> str:  # type: ignore[override]
        """An inventory with pools needs no instances. The removal keeps the network of every NIC that still exists."""
        return POOLS if self.variables.is_set(POOLS) else "ovn_instances"

    @exported
    def detached_nics(self) -> list[str]:
        """The NICs that still exist only because this is a dry run."""
        share = run_state.load(SHARE.of(self.site.host.name), {}) if self.site.run.check_mode else {}
        return [each["iface_id"] for each in (*share.get("absent", ()), *share.get("going", ()))]

    @exported
    def nics_change(self) -> bool:
        return Work(self.site).has_work("instance_nic", self.site.host.name)

    @exported
    def record(self) -> str:
        return line_for(self)

    @property
    def arguments(self) -> dict[str, list[Any]]:
        return {"docker_networks": self.docker_networks, "podman_networks": self.podman_networks, "pools": self.pools}

    def _networks(self, runtime: str) -> list[str]:
        return sorted({nic["network"] for nic in self._nics if nic["runtime"] == runtime})

    @property
    def _nics(self) -> list[dict[str, Any]]:
        return [each for each in self._items if "instance" in each]

    @cached_property
    def _items(self) -> list[dict[str, Any]]:
        # The role can also run alone, with other instances than an earlier play saved.
        alone = self.variables.raw.get("ansible_role_name") == "overlay.ovn.containers" and not Work(self.site).play_name
        saved = None if alone else run_state.load(ASSIGNMENT)
        return (self._assign() if saved is None else saved).get(self.site.host.name, [])

    def _assign(self) -> Assignment:
        """Return the container NICs and pools of all hosts. A host on which all are absent has an empty list."""
        assignment: Assignment = {}
        for pool in self.site.resources.pools:
            assignment.setdefault(pool.host, []).extend([pool.driver_options()] if pool.present and not self.site.run.removing else [])
        for instance in self.site.resources.canonical("ovn_instances"):
            for nic in (each for each in instance["nics"] if each.get("type") in RUNTIMES):
                nics = assignment.setdefault(instance_hosts(instance)[0], [])
                if ABSENT not in (self.variables.value("ovn_state"), nic.get("state", instance.get("state"))):
                    nics.append(
                        {
                            "runtime": nic["type"],
                            "instance": instance["name"],
                            "network": nic["network"],
                            "enabled": nic.get("enabled", True),
                        }
                    )
        return assignment

    def hosts(self, among: Sequence[str]) -> list[str]:
        assignment = self._assign()
        run_state.save(ASSIGNMENT, assignment)
        names: dict[str, list[str]] = {nic["network"]: [] for nics in assignment.values() for nic in nics if "instance" in nic}
        for instance in self.site.resources.instances if names else ():
            for nic in (
                each for each in instance["nics"] if each["network"] in names and each.get("state", instance.get("state")) != ABSENT
            ):
                names[nic["network"]].append(instance["name"])
        run_state.save(NAMES, names)
        return [host for host in among if assignment.get(host)]

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        """Only the site and instances playbooks attach NICs. A stopped Docker daemon must not fail a restore or an upgrade."""
        if "common_event" not in self.variables:
            return self.hosts(among)
        assignment = self._assign() if Work(self.site).play_name else {}
        return [host for host in among if host in assignment]

    def checks(self) -> list[Check]:
        return checks([self.arguments], "container_driver")

    def remains(self) -> bool:
        return bool(self.variables.value("__containers_removal", {}).get("installed"))

    def health(self, context: Context) -> Result:
        result = context.module("container_info", {})
        lines = [
            f"{nic['runtime'].title()} container {nic['instance']} in network {nic['network']}: {nic['state']}"
            for nic in result["nics"]
            if not nic.get("dynamic")
        ]
        known = {(nic["instance"], nic["network"]) for nic in result["nics"]}
        missing = [
            Finding(
                "container-nic",
                f"the network driver has no NIC for {nic['instance']} in network {nic['network']}",
                "Run the overlay.ovn.site playbook.",
                ERROR,
            )._asdict()
            for nic in self._nics
            if nic["enabled"] and (nic["instance"], nic["network"]) not in known
        ]
        for pool in self.pools:
            line, findings = _pool_health(pool, [nic for nic in result["nics"] if nic.get("pool") == pool["name"]])
            lines.append(line)
            missing += [each._asdict() for each in findings]
        return {"lines": lines, "findings": [*result["findings"], *missing, *(each._asdict() for each in _ambiguous_names(result["nics"]))]}

    def drift(self, context: Context) -> Iterator[str]:
        result = context.try_module("container_driver", self.arguments)
        if result.get("failed"):
            yield f"the container networks cannot be checked: {result['msg']}"
        elif result.get("update_only"):
            journal.warn(f"The container network driver on {self.site.host.name} is not that of this release. Run the site playbook.")
        elif result.get("diff"):
            yield "the network drivers or networks of Docker or Podman differ from the inventory."


def _pool_health(pool: dict[str, Any], nics: list[dict[str, Any]]) -> tuple[str, list[Finding]]:
    """Return the status line and the findings of a pool."""
    states, findings = [nic["state"] for nic in nics if nic["dynamic"]], []
    used = "an unknown number" if "unknown" in states else sum(state not in ("stopped", "not created", "broken") for state in states)
    if lacking := pool["addresses"].keys() - {nic["instance"] for nic in nics}:
        findings.append(
            Finding(
                "container-nic",
                f"the network driver lacks {len(lacking)} of the addresses of pool {pool['name']}",
                "Run the overlay.ovn.site playbook.",
                ERROR,
            )
        )
    elif states and used == len(states):
        findings.append(
            Finding("container-pool", f"pool {pool['name']} is full", "Raise its size, and run the overlay.ovn.site playbook.", WARNING)
        )
    return f"{pool['runtime'].title()} pool {pool['name']} in network {pool['network']}: {used} of {len(states)} addresses in use", findings


def _ambiguous_names(nics: list[dict[str, Any]]) -> Iterator[Finding]:
    """Yield the names of private containers that the search domain completes to the name of an instance."""
    instances = run_state.load(NAMES, {})
    for nic in nics:
        for name in sorted(set(nic["private_names"]).intersection(instances.get(nic["network"], ()))):
            yield Finding(
                "container-name",
                f"while the container {name} is stopped, {nic['instance']} resolves that name to the instance {name} of "
                f"network {nic['network']}",
                f"Rename one of them, or start {nic['instance']} with --dns-search=. (dns_search in Compose).",
                WARNING,
            )


def validate(context: Context) -> None:
    """Fail if a runtime is missing or too old, or already has another network with the same name."""
    context.module("container_driver", Containers(context.site).arguments)
