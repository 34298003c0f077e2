# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the host that a task runs for."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.system import pypi
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.distributions import PACKAGES

from .distributions import DEBIAN, DISTRIBUTIONS, LIBRARIES, Distribution
from .exports import exported
from .hosts import Hosts
from .redhat import Releases
from .run import Run
from .variables import Variables


class Host:
    """A host's identity, packages and services. The inventory overrides the defaults of its distribution."""

    def __init__(self, variables: Variables, hosts: Hosts, run: Run) -> None:
        self._variables, self._hosts, self._run = variables, hosts, run

    @cached_property
    def name(self) -> str:
        return self._variables["inventory_hostname"]

    @cached_property
    def facts(self) -> Mapping[str, Any]:
        return self._variables.get("ansible_facts", {})

    @property
    def fact_subsets(self) -> list[str]:
        """The facts that the site playbook gathers. Ansible's network facts take longer with every instance on the host."""
        return ["!all", "min", *(["network"] if self._variables.flag("ovn_gather_network_facts", True) else [])]

    @exported
    def system_id(self) -> str:
        return str(self._setting("ovn_system_id", self.is_chassis, self.name))

    @exported
    def is_central(self) -> bool:
        return self.name in self._hosts.central

    @exported
    def is_chassis(self) -> bool:
        return self.name in self._hosts.chassis

    @exported
    def is_gateway(self) -> bool:
        return self.name in self._hosts.gateways

    @property
    def skipped(self) -> bool:
        return self.name in self._hosts.skipped

    @cached_property
    def ovs_connection(self) -> list[str] | str | None:
        return self._setting("ovn_ovs_connection", self.is_chassis)

    @exported
    def datapath_type(self) -> str:
        return self._setting("ovn_bridge_datapath_type", self.is_chassis) or ""

    @cached_property
    def uplink_parents(self) -> dict[str, Any]:
        return self._setting("ovn_uplink_parents", self.is_gateway) or {}

    @exported
    def family(self) -> str:
        detected = "Fedora" if self.facts.get("distribution") == "Fedora" else self.facts.get("os_family", "Debian")
        return self._variables.value("ovn_distribution", detected)

    @exported
    def supported_families(self) -> list[str]:
        return list(DISTRIBUTIONS)

    @exported
    def distribution(self) -> Distribution:
        return DISTRIBUTIONS.get(self.family, DEBIAN)

    @exported
    def manages_packages(self) -> bool:
        return self._variables.flag("ovn_manage_packages", True)

    @exported
    def manages_services(self) -> bool:
        return self._variables.flag("ovn_manage_services", True)

    @exported
    def installed(self) -> list[str]:
        return list(self.facts.get(PACKAGES, ()))

    @exported
    def central_packages(self) -> list[str]:
        return self._packages("ovn_central_packages", self.is_central, "central", self.distribution.central_packages)

    @exported
    def chassis_packages(self) -> list[str]:
        return self._packages("ovn_chassis_packages", self.is_chassis, "host", self.distribution.chassis_packages)

    @property
    def unwanted_packages(self) -> list[str]:
        """The libraries from PyPI are deleted only if the inventory turns them off."""
        return [] if self._variables.flag("ovn_pypi_libraries", True) else [*pypi.PACKAGES, pypi.DAMAGED]

    @exported
    def ovs_service(self) -> str:
        return self._setting("ovn_ovs_service", self.is_chassis, self.distribution.ovs_service)

    @exported
    def controller_services(self) -> list[str]:
        """The unit that is enabled, followed by the daemon's own unit if that is another one."""
        given = self._setting("ovn_controller_service", self.is_chassis)
        return [given] if given else list(dict.fromkeys([self.distribution.controller_service, "ovn-controller"]))

    @exported
    def service_user(self) -> str:
        return self._variables.value("ovn_service_user", self.distribution.service_user)

    def lacks(self, packages: Iterable[str]) -> bool:
        """Return whether one of the packages is known to be missing. Packages that the roles do not manage count as installed."""
        return self.manages_packages and PACKAGES in self.facts and not set(packages) <= set(self.installed)

    @exported
    def lacks_central(self) -> bool:
        return self.lacks(self.central_packages[:1])

    @exported
    def lacks_chassis(self) -> bool:
        return self.lacks(self.chassis_packages[:1])

    @exported
    def missing(self) -> bool:
        """Whether the host modules cannot run, because this run does not install the packages that they need."""
        libraries = [name for name in self.chassis_packages if name.startswith(("python3-", *pypi.PACKAGES))]
        return self._run.installs_nothing and (self.lacks_chassis or self._run.check_mode and self.lacks(libraries))

    def _setting(self, variable: str, applies: bool, default: Any = None) -> Any:
        """Return a variable of a role. Its template must work only on the hosts that have that role."""
        return (self._variables.value if applies or not self._hosts.chassis else self._variables.optional)(variable, default)

    def _packages(self, variable: str, applies: bool, component: str, default: list[str]) -> list[str]:
        if self.family == "RedHat":
            on_central = [name for each in map(Releases.load, self._hosts.central) if each for name in each.installed]
            default = [*(Releases.load(self.name) or Releases(self.installed)).packages(component, on_central), *default]
        names = self._setting(variable, applies, default)
        if not self._variables.flag("ovn_pypi_libraries"):
            return names
        pip = ["python3-venv"] if self.distribution.package_manager == "apt" else []
        return [*(name for name in names if name not in LIBRARIES), *pip, *pypi.PACKAGES]
