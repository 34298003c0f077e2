# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Explain what an unreachable host costs, and which step restores service in the site's layout. No I/O."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import Finding

from ..failure_impact import NetworkLayout, SiteLayout
from ..workloads import Workloads
from .site import Site

CHECK_ACCESS = "Check that the host is running and that Ansible can log in and become root."
RETURNS_EARLY = "If it comes back before you evacuate it, run overlay.ovn.site."


class Recovery:
    """`layout` includes the unreachable hosts. It comes from the inventory if the databases cannot be read."""

    def __init__(self, site: Site, layout: SiteLayout) -> None:
        self.site, self.layout = site, layout
        self.members = {*site.central, *site.system_ids}
        self.unreachable = {host for host, result in site.health.items() if result.get("unreachable") and host in self.members}

    def explain(self, finding: Finding) -> Finding:
        """Return a host-unreachable finding with its consequences and the next step."""
        host = finding.host
        if host not in self.unreachable:
            return finding
        if self.unreachable == self.members:
            impact = "No host of the site answers, so either Ansible has no access or all networks are offline."
            steps = [CHECK_ACCESS, "If the hosts are permanently lost, see 'All central hosts are lost' in the recovery guide."]
        elif host not in self._dead:
            impact = "Other hosts still have OVN connections to it, so it is probably running."
            steps = [CHECK_ACCESS, "If it failed only moments ago, run overlay.ovn.status again."]
        else:
            workloads: Workloads = self.site.shared.get("workloads", Workloads())
            impact, steps = " ".join([self._impact(host), *workloads.losses(host)]), [CHECK_ACCESS, *self._steps(host)]
        return finding._replace(message=f"{finding.message.rstrip('.')}. {impact}", remedy=" ".join(steps))

    @cached_property
    def _dead(self) -> set[str]:
        """The unreachable hosts without a sign of life. A recovery would harm a site whose only problem is SSH."""
        tunnels = [each for switch in self.site.subsets("switch").values() for each in switch["tunnels"]]
        alive = {self.site.aliases.get(each["chassis"]) for each in tunnels if each["bfd"] == "up"}
        if self._databases_work and self.unreachable.issuperset(self.site.central):
            alive.update(self.site.central)
        return {host for host in self.unreachable if host not in alive}

    @cached_property
    def _databases_work(self) -> bool:
        return self.site.is_readable or any(each.get("disconnected") == [] for each in self.site.subsets("controller").values())

    def _is_offline(self, network: NetworkLayout) -> bool:
        """A gateway that shares its network with others is active only while it reaches one of them, or a witness."""
        active, *others = network.gateways
        peers = {*others, *network.witnesses} - {active}
        return active in self._dead or bool(others or network.demoted) and peers <= self._dead

    def _served_by(self, host: str) -> list[NetworkLayout]:
        return [each for each in self.layout.networks if each.gateways and host in (*each.gateways, *each.demoted)]

    def _has_online_backends(self, host: str) -> bool:
        """A host runs the health checks of its own backends, so their last result outlives it."""
        ports = {nic["lsp"] for nic in self.site.info.get("nics", ()) if self.site.aliases.get(nic["chassis"]) == host}
        return any(each["status"] == "online" and each["logical_port"] in ports for each in self.site.info.get("health", ()))

    def _impact(self, host: str) -> str:
        if offline := sorted(each.name for each in self._served_by(host) if self._is_offline(each)):
            return f"These networks are probably offline (no external traffic): {first_few(offline)}."
        if self.site.is_readable:
            return "It is not the active gateway of any network."
        return "Without the databases, it is unknown whether it was an active gateway."

    def _steps(self, host: str) -> Iterator[str]:
        central = self.layout.central
        lost = [each for each in central if each in self._dead]
        if host in self.layout.evacuated:
            yield f"When it is back, run overlay.ovn.return_to_service with -e ovn_hosts={host}."
        elif self.site.is_readable and self._served_by(host):
            yield self._evacuation(host)
        elif self._has_online_backends(host):
            yield (
                f"If it stays down, run overlay.ovn.evacuate with -e ovn_hosts={host}, so that health-checked load balancers stop using its "
                f"backends. {RETURNS_EARLY}"
            )
        else:
            yield "When it is back, run overlay.ovn.site."
        if self.site.is_readable:
            yield "If it is permanently lost, see 'Replace a dead host' in the recovery guide."
        elif self._databases_work or host not in lost or 2 * len(lost) < len(central):
            yield "If it stays down, restore access to the databases, and run overlay.ovn.status again for the next step."
        elif len(lost) < len(central):
            yield (
                f"If the quorum is permanently lost, keep {', '.join(lost)} powered off, delete {', '.join(lost)} from ovn_central, "
                "and run overlay.ovn.central_recover. See 'The cluster has lost its quorum' in the recovery guide."
            )
        else:
            yield (
                f"If it is permanently lost, keep it powered off, replace {', '.join(lost)} with {min(self.members - self.unreachable)} "
                "in ovn_central, and run overlay.ovn.site. That creates new databases, which lack everything that is not in the inventory. "
                "If you have a backup, restore it first. See 'All central hosts are lost' in the recovery guide."
            )

    def _evacuation(self, host: str) -> str:
        """Return the advice for a dead gateway. OVN counts it until it is evacuated, so the others depend on a witness."""
        command = f"run overlay.ovn.evacuate with -e ovn_hosts={host}"
        if stranded := sorted(each.name for each in self._served_by(host) if self._dead.issuperset((*each.gateways, *each.standby))):
            return (
                f"No other gateway can serve {first_few(stranded)}. If the host stays down, connect another chassis to the uplink, "
                f"add it to ovn_gateways, run overlay.ovn.site, and then {command}."
            )
        return f"If it stays down, {command}, so that no network depends on it. {RETURNS_EARLY}"
