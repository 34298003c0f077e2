# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gateway failover when an uplink loses its carrier."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.damping import HOLD_TIMES

from ..contract import surveyed
from ..contract.feature import Event, Feature
from ..contract.step import Context, Result
from ..inventory.distributions import manages
from ..runtime.survey import Check, checks
from ..settings.exports import exported
from ..settings.site import Site

HOLD_TIME = "ovn_uplink_failover_hold_time"
# Two chassis have a cold standby by default, and a single gateway has no BFD sessions.
MIN_CHASSIS, MIN_GATEWAYS = 3, 2


class UplinkFailover(Feature):
    """The gateways watch their uplinks, and the central hosts change the priorities."""

    name = "uplink_failover"
    switch = "ovn_uplink_failover"
    # The central service follows changes of the cluster's members and transport.
    tags = ("central",)
    while_evacuated = True
    central_keeps_in = ("decommission",)
    events = {Event.CENTRAL_REMOVED: "central_removed"}
    offline_findings = ("failover-service",)

    @exported
    def arguments(self) -> dict[str, Any]:
        """The options of the _uplink_failover module. The central service connects to the databases as ovn-northd does."""
        host, db = self.site.host, self.site.db
        options = {**self._local_options, "hold_time": self.setting(HOLD_TIME)}
        # A user's play that lists the role asks for the services.
        if self.variables.is_set("__common_play") and not self.switched_on:
            options["optional"] = True
        if host.is_central:
            options.update(nb_connection=db.central["admin"]["northbound"], sb_connection=db.central["admin"]["southbound"])
            options.update({name.removeprefix("OVN_").lower(): path for name, path in db.admin_credentials.items() if db.tls})
        return options

    def enabled(self) -> bool:
        if not (self.site.host.is_central or self.site.host.is_gateway):
            return False
        return self._is_willing and (self.switched_on or not self._missing_part())

    def needs_standby_gateways(self) -> bool:
        return self.switched_on

    def missing_input(self) -> str:
        return ""

    def validate_offline(self) -> None:
        self.variables.flag(self.switch)
        value = self.setting(HOLD_TIME)
        if not (str(value).isdecimal() and int(value) in HOLD_TIMES):
            raise InvalidInput(
                [Fault(HOLD_TIME, f"{value!r} is not a number of seconds from {HOLD_TIMES[0]} to {HOLD_TIMES[-1]}. Correct the value.")]
            )
        if kind := self._missing_part():
            raise InvalidInput(
                [Fault(self.switch, f"true has no effect, because no {kind} sets it. Set it for all central hosts and gateways.")]
            )

    def checks(self) -> list[Check] | None:
        """Until the packages are installed, the survey cannot tell whether the host will have the libraries of the services."""
        self.validate_offline()
        host = self.site.host
        packages = [*(host.central_packages if host.is_central else ()), *(host.chassis_packages if host.is_gateway else ())]
        return None if host.lacks(packages) else checks([self.arguments], self.name)

    def status_check(self) -> dict[str, Any]:
        """The database addresses are omitted, because they can depend on facts."""
        return {**self._local_options, "optional": not self.switched_on}

    def health(self, context: Context) -> Result:
        host = self.site.host.name
        result = surveyed.check_results(self.name, [host])[host].get(self.name) or context.module("_uplink_failover", self.status_check())
        if result.get("failed"):
            return result
        lines = [f"{name} is not installed" for name in result["missing"]]
        lines += [
            f"uplink {name}: " + (f"watching the carrier of {', '.join(interfaces)}" if interfaces else "the carrier cannot be watched")
            for name, interfaces in result["uplinks"].items()
            if not result["missing"]
        ]
        return {"lines": lines, "findings": result["findings"]}

    @property
    def _local_options(self) -> dict[str, Any]:
        host = self.site.host
        options: dict[str, Any] = {"gateway": host.is_gateway, "central": host.is_central}
        if host.ovs_connection:
            options["ovs_connection"] = host.ovs_connection
        if host.is_gateway and (routers := self._upstream_routers()):
            options["upstream_routers"] = routers
        return options

    def _upstream_routers(self) -> dict[str, list[str]]:
        """Return the router's addresses for each uplink but the managed bridges. The uplink role reports an invalid list."""
        routers = {}
        with suppress(InvalidInput, UndefinedError):
            for uplink in (each for each in self.site.resources.uplinks if not each.get("managed")):
                subnets = [str(uplink.get(key)) for key in ("ipv4_gateway", "ipv6_gateway", "ipv4_address", "ipv6_address")]
                routers[uplink["name"]] = [each.partition("/")[0] for each in subnets if "/" in each]
        return routers

    @property
    def _is_willing(self) -> bool:
        """Whether this host runs the services if the others do. By default, the site must be large enough for a failover."""
        if self.variables.is_set(self.switch):
            return self.switched_on
        hosts = self.site.hosts
        return len(hosts.chassis) >= MIN_CHASSIS and len(hosts.gateways) >= MIN_GATEWAYS and manages(self.variables, "services")

    def _missing_part(self) -> str:
        """Return the kind of host on which no service would run, or an empty string."""
        for kind, hosts in (("central host", self.site.hosts.central), ("gateway", self.site.hosts.gateways)):
            if self.site.host.name not in hosts and not any(UplinkFailover(Site(self.site.hostvars[host]))._is_willing for host in hosts):
                return kind
        return ""


def validate(context: Context) -> None:
    """Fail if the settings of this host are invalid."""
    UplinkFailover(context.site).validate_offline()
