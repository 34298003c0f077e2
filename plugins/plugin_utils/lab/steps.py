# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The steps of the lab playbooks. They run on the controller, and change only the lab."""

from __future__ import annotations

import hashlib
import json
import os
import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

from ansible import constants as C

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput, Refused
from ansible_collections.overlay.ovn.plugins.module_utils.system.commands import find_program, run
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import names

from ..contract.step import Result
from ..plan.facts import Facts
from ..settings.site import Site
from . import inventory, network, podman
from .podman import Boot, Container
from .substitutes import Substitutes
from .underlay import Underlay, usable, with_prefix

CONNECTION = "overlay.ovn.lab"
BUILD_IMAGE = Path(__file__).parents[3] / "extensions/lab/build-image"
PYTEST_PLUGIN = Path(__file__).parents[3] / "extensions/lab/pytest_plugin.py"
PROGRAMS = {"podman": "podman", "runc": "runc", "nsenter": "util-linux", "ip": "iproute2"}
# The packages that the roles may install, besides those of the base image.
PACKAGES = ("dnsmasq-base", "frr")
SUITES = ("bookworm", "trixie")


@dataclass
class Lab:
    """Each public method is a step of the action _lab."""

    site: Site
    options: Mapping[str, Any]
    extra_vars: Mapping[str, Any]

    def start_host(self) -> Result:
        """Start one container of the collection's own scenarios."""
        options = self.options
        container = Container(options["lab"], options["name"], options["hostname"], options["pidfile"])
        return {"changed": podman.start(container, Boot(options["image"], options["networks"], options["environment"]))}

    def destroy(self) -> Result:
        _require_controller()
        return {"changed": podman.destroy(self._name, self._directory)}

    def require_isolation(self) -> Result:
        """Fail unless every task of this process goes to the lab. Only an extra variable overrides all other connection settings."""
        if self.extra_vars.get("ansible_connection") != CONNECTION:
            raise InvalidInput(
                [
                    Fault(
                        "ansible_connection",
                        (
                            f"tasks could reach your real hosts. Add --extra-vars=ansible_connection={CONNECTION} to the playbook arguments in molecule.yml."
                        ),
                    )
                ]
            )
        if C.CACHE_PLUGIN.rpartition(".")[2] != "memory":
            raise InvalidInput(
                [
                    Fault(
                        "fact_caching",
                        (
                            f"the cache {C.CACHE_PLUGIN} would mix the facts of the containers with those of your real hosts. Set ANSIBLE_CACHE_PLUGIN=memory."
                        ),
                    )
                ]
            )
        return {}

    def create(self) -> Result:
        """Replace the lab with new containers for the hosts and the router, and connect the underlay."""
        _require_controller()
        addresses, image = self._underlay.addresses, self._image()
        self.destroy()
        podman.start(self._router, Boot(image))
        for host, container in self._hosts.items():
            podman.start(container, Boot(image, environment={"LAB_UNDERLAY": with_prefix(addresses[host][0])}))
        network.connect_underlay(self._router, self._hosts, self._underlay)
        self._record.write_text(json.dumps(addresses), encoding="utf-8")
        return {
            "changed": True,
            "msg": [f"{host}: container {each.name}, {', '.join(addresses[host])}" for host, each in self._hosts.items()],
        }

    def locate(self) -> Result:
        """Return the `variables` that lead each host to its container. Tasks for the implicit localhost run on the router."""
        self.require_isolation()
        _require_controller()
        is_current = self._record.exists() and json.loads(self._record.read_bytes()) == self._underlay.addresses
        states = podman.states(self._name)
        if not is_current or any(states.get(each.name) != "running" for each in (self._router, *self._hosts.values())):
            raise Refused(
                "The lab is not running, or has other hosts or addresses than the inventory. Run molecule destroy and molecule create."
            )
        return {
            "needs_facts": bool(Facts(self.site).needed) or not self.site.db.central["northbound"],
            "variables": {
                host: {**inventory.connection_variables(each), **(self._underlay.pinned(host) if host in self._hosts else {})}
                for host, each in {"localhost": self._router, **self._hosts}.items()
            },
        }

    def connect(self) -> Result:
        """Create the uplinks and service addresses, which may depend on facts, and return what the lab cannot test."""
        untested: list[str] = []
        for host in dict.fromkeys([*self.site.hosts.certified, *self.site.hosts.dns]):
            site = Site(self.site.hostvars[host])
            substitutes, optional = Substitutes(site), site.variables.optional
            for uplink in (each for each in site.resources.uplinks if each["name"] in substitutes.parents):
                network.connect_uplink(self._router, self._hosts[host], substitutes.parents[uplink["name"]], uplink)
            published = list(usable(each.get("listen_address") for each in site.resources.host_listeners.values() if each["host"] == host))
            network.route_to_host(self._router, published, self._underlay.addresses[host])
            network.add_addresses(
                self._hosts[host],
                usable(
                    [
                        *published,
                        *names(optional("ovn_bgp_source_addresses") if host in site.hosts.gateways else None),
                        *names(optional("ovn_dns_addresses") if host in site.hosts.dns else None),
                    ]
                ),
            )
            if fixed := sorted(
                name for name, value in substitutes.overrides.items() if name in self.extra_vars and optional(name) != value
            ):
                raise InvalidInput(
                    [
                        Fault(name, "the lab must replace this value, but cannot override --extra-vars. Set it in an inventory.")
                        for name in fixed
                    ]
                )
            untested += [each.untested for each in substitutes.all]
        return {"untested": list(dict.fromkeys(untested))}

    def route(self) -> Result:
        """Give the router the option `routes`, and the outside addresses and DNS servers that the status playbook tests."""
        network.add_routes(self._router, self.options["routes"])
        network.add_addresses(
            self._router, set(usable(names(self.site.variables.value("ovn_status_outside")))) - set(self._underlay.gateways)
        )
        network.serve_dns(self._router, [each for each, is_outside in Substitutes(self.site).resolvers.items() if is_outside])
        return {}

    def write_inventory(self) -> Result:
        """Write the inventory of the hosts, the router and the instances of the option `nics`, and link the pytest plugin.

        Users' copies of conftest.py rely on both paths.
        """
        found = inventory.find_instances(self._hosts.values(), self.options["nics"])
        instances = {name: each for name, each in found.items() if name not in self.site.hosts.certified}
        groups = inventory.build(self._router, self._hosts, instances, self.site.variables["groups"])
        groups["all"]["vars"] = {"ansible_connection": CONNECTION}
        (self._directory / "inventory.json").write_text(json.dumps(groups), encoding="utf-8")
        link = self._directory / "overlay_ovn_lab.py"
        link.unlink(missing_ok=True)
        link.symlink_to(PYTEST_PLUGIN.resolve())
        return {}

    def _image(self) -> str:
        value = self.site.variables.value
        suite, packages = value("ovn_lab_suite", SUITES[-1]), names(value("ovn_lab_packages"))
        faults = [
            Fault("ovn_lab_packages", f"{name!r} is not a Debian package name. Correct it.")
            for name in packages
            if not re.fullmatch(r"[a-z0-9][a-z0-9+.-]+", name)
        ]
        if suite not in SUITES:
            faults.append(Fault("ovn_lab_suite", f"{suite!r} is not supported. Use {' or '.join(SUITES)}."))
        if faults:
            raise InvalidInput(faults)
        base = os.environ.get("LAB_BASE", f"docker.io/library/debian:{suite}-slim")
        return run("bash", BUILD_IMAGE, suite, base, *sorted({*PACKAGES, *packages}), timeout=3600).strip()

    @cached_property
    def _name(self) -> str:
        """Each scenario has its own lab, which can be destroyed even if the inventory is broken."""
        scenario = os.path.realpath(os.environ.get("MOLECULE_SCENARIO_DIRECTORY", "."))
        return self.options.get("lab") or f"ovn-{hashlib.sha256(os.fsencode(scenario)).hexdigest()[:8]}"

    @property
    def _directory(self) -> Path:
        return Path(self.options.get("directory") or f"/run/overlay-ovn-lab/{self._name}")

    @property
    def _record(self) -> Path:
        return self._directory / "addresses.json"

    @cached_property
    def _underlay(self) -> Underlay:
        return Underlay(self.site)

    @property
    def _router(self) -> Container:
        return self._container(f"{self._name}.router", "router")

    @cached_property
    def _hosts(self) -> dict[str, Container]:
        valid = {host: re.sub(r"[^\w.-]", "-", host, flags=re.ASCII) for host in self._underlay.hosts}
        return {host: self._container(f"{self._name}-{name}", name[:64]) for host, name in valid.items()}

    def _container(self, name: str, hostname: str) -> Container:
        return Container(self._name, name, hostname, str(self._directory / f"{name}.pid"))


def _require_controller() -> None:
    if missing := [package for program, package in PROGRAMS.items() if not find_program(program)]:
        raise Refused(f"The lab needs more programs on the controller. Install the packages {', '.join(missing)}.")
    if os.geteuid():
        raise Refused("The lab runs privileged containers. Run molecule as root, preferably in a disposable virtual machine.")
