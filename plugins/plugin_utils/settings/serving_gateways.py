# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find gateways for networks whose uplink the run attaches on no host. Use it only in tasks that run once."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property

from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.groups import GatewayGroups, listed

from .resources import Resource
from .scale import Scale
from .site import RoleSettings
from .work import Work


class ServingGateways(RoleSettings):
    """The chassis that earlier runs attached to each uplink."""

    def complete(self, entries: list[Resource]) -> list[Resource]:
        """Add gateways to those items of a result of network_entries() that would have none on their uplink."""
        completed = []
        for given, entry in zip(self.site.resources.networks, entries):
            serving = self._serving(entry["network"]) if self.is_unserved(entry, given) else []
            chassis = [name for name in serving if name not in listed(entry, "chassis_absent")]
            completed.append({**entry, "chassis": chassis} if chassis else entry)
        return completed

    def by_uplink(self, attached: Mapping[str, list[str]]) -> dict[str, list[str]]:
        """Return the gateways that a new network would get on each uplink. `attached` has those that this run attaches."""
        return {name: attached.get(name) or self._serving(name) for name in self._eligible}

    def is_unserved(self, entry: Resource, given: Resource) -> bool:
        """Return whether a network needs a gateway on its uplink, and neither has nor gets one. `given` is the network in the inventory."""
        uplink = entry.get("network") or "none"
        if not self._attached or self.site.run.removing or entry.get("state") == "absent" or uplink == "none":
            return False
        if "chassis" in given or entry.get("chassis") != [] or entry.get("ipv4_address") == entry.get("ipv6_address") == "none":
            return False
        if not (members := self.groups.members(entry)):
            return not self.groups.away(entry)
        return self.groups.of(entry)["uplink"] != uplink and not all(uplink in self._attached.get(name, ()) for name in members)

    def loses_uplink(self, entry: Resource) -> bool:
        """Return whether a network's active gateway is attached to its current uplink, but not to the desired one."""
        group = self.groups.of(entry)
        attached = self._attached.get(group.get("active_chassis", ""), ())
        return group.get("uplink") in attached and entry["network"] not in attached

    @cached_property
    def groups(self) -> GatewayGroups:
        return GatewayGroups(self.site.stored.membership)

    def _serving(self, uplink: str) -> list[str]:
        """Prefer the gateways of other networks, because a host that is only attached may have failed the tunnel test."""
        eligible, members = self._in_service.intersection(self._eligible.get(uplink, ())), self.groups.by_uplink.get(uplink, set())
        attached = {name for name in eligible if uplink in self._attached[name]}
        return sorted(members & attached or attached or members & eligible or members & self._in_service)

    @cached_property
    def _attached(self) -> dict[str, list[str]]:
        return self.site.stored.membership.get("attached_uplinks", {})

    @cached_property
    def _eligible(self) -> dict[str, list[str]]:
        return Scale(self.site).gateways

    @cached_property
    def _in_service(self) -> set[str]:
        """The registered chassis that are not evacuated, and whose hosts have not failed in this run."""
        hosts = self.site.hosts
        failed = {hosts.system_ids.get(host, "") for host in Work(self.site).selected.difference(hosts.active)}
        return self._attached.keys() - failed - self.groups.evacuated.keys()
