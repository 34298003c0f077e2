# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Explain which host's crash takes which networks offline, with the smallest remedy. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few

MAX_LINES = 6
CLUSTER = "list three hosts in ovn_central"
# Stands for the networks in a sentence. No host name contains a line break.
NETWORKS = "\n"


@dataclass(frozen=True)
class NetworkLayout:
    """The hosts on which a network's external traffic depends."""

    name: str
    # The active gateway comes first.
    gateways: Sequence[str]
    standby: Sequence[str] = ()
    # The hosts that have the witness port or an instance of the network.
    witnesses: Collection[str] = ()
    # Further members of the group, which cannot take over because their uplink has failed.
    demoted: Sequence[str] = ()


class Impact(NamedTuple):
    text: str
    # Whether the layout looks as if it tolerated this failure.
    unexpected: bool = False
    # Whether the text says that the failure costs nothing.
    harmless: bool = False


@dataclass(frozen=True)
class SiteLayout:
    """The hosts of a site that are in service."""

    networks: Sequence[NetworkLayout]
    chassis: Collection[str]
    # This is empty if another tool manages the databases.
    central: Sequence[str]
    uses_witness: bool = True
    # The hosts that take much longer than by default to notice a dead database server.
    slow_probes: Collection[str] = ()
    evacuated: Sequence[str] = ()
    # The hosts that do not answer.
    down: Collection[str] = ()

    def impacts(self) -> list[Impact]:
        """Return one item for each consequence, starting with the unexpected ones."""
        if len(hosts := {*self.chassis, *self.central, *self.evacuated, *self.down}) == 1 and all(
            len(each.gateways) < 2 for each in self.networks
        ):
            return [Impact(f"{min(hosts)} is the only host, so its crash stops all networks.")]
        affected: dict[Impact, list[str]] = {}
        for network in self.networks:
            for impact in self._network_impacts(network):
                affected.setdefault(impact, []).append(network.name)
        found = [impact._replace(text=impact.text.replace(NETWORKS, first_few(sorted(names)))) for impact, names in affected.items()]
        found.sort(key=lambda each: not each.unexpected)
        if len(found) > MAX_LINES:
            found[MAX_LINES:] = [Impact(f"{len(found) - MAX_LINES} more groups of networks are not listed.")]
        return [*found, self._database_impact()]

    @property
    def _critical(self) -> list[str]:
        """The hosts without which the databases have no quorum."""
        running = [host for host in self.central if host not in self.down]
        return running if len(running) - 1 <= len(self.central) // 2 else []

    @property
    def _away(self) -> str:
        return first_few(sorted({*self.evacuated, *self.down}))

    @property
    def _database_remedy(self) -> str:
        return CLUSTER if len(self.central) < 3 else f"repair {first_few(self.down)}"

    def _network_impacts(self, network: NetworkLayout) -> Iterator[Impact]:
        gateways = network.gateways
        if len(gateways) == 1:
            yield Impact(f"A crash of {gateways[0]} takes {NETWORKS} offline. {self._single_gateway_remedy(network)}")
        elif len(gateways) == 2 and set(network.witnesses) <= set(gateways):
            yield Impact(
                f"A crash of either {' or '.join(sorted(gateways))} can take {NETWORKS} offline, because two gateways need a third chassis "
                f"as a witness. {self._witness_remedy(network)}",
                True,
            )
        elif gateways and gateways[0] in self._critical:
            yield Impact(
                f"A crash of {gateways[0]} can take {NETWORKS} offline, because it also stops the databases, which a failover needs. "
                + self._separation_remedy(gateways),
                True,
            )
        elif gateways and gateways[0] in self.central and (slow := sorted(set(gateways[1:]).intersection(self.slow_probes))):
            yield Impact(
                f"A crash of {gateways[0]} can take {NETWORKS} offline until {first_few(slow)} can detect the dead database server, which "
                "takes twice remote_probe_interval. Set that chassis setting to 5000.",
                True,
            )
        elif gateways:
            yield Impact(f"No single crash takes {NETWORKS} offline: another gateway takes over.", harmless=True)

    def _single_gateway_remedy(self, network: NetworkLayout) -> str:
        gateway = network.gateways[0]
        if network.demoted:
            return f"Repair the uplink of {first_few(network.demoted)}."
        if network.standby and gateway in self._critical:
            return (
                f"The cold standby {network.standby[0]} cannot take over then, because overlay.ovn.evacuate needs the databases. "
                + self._separation_remedy(network.standby)
            )
        if network.standby:
            return f"To recover on the cold standby {network.standby[0]}, run overlay.ovn.evacuate with -e ovn_hosts={gateway}."
        if self._away:
            return f"Return {self._away} to service, or add a gateway."
        return "For automatic failover, " + (
            "add a second gateway." if len(self.chassis) > 2 else "use three chassis, of which at least two are gateways."
        )

    def _separation_remedy(self, candidates: Collection[str]) -> str:
        """Return how to keep the databases from failing together with the active gateway."""
        other = min(set(candidates) - set(self._critical), default=None)
        return f"To avoid that, {f'prefer {other} with chassis_order, or ' if other else ''}{self._database_remedy}."

    def _witness_remedy(self, network: NetworkLayout) -> str:
        if self._away:
            return f"Return {self._away} to service."
        if set(self.chassis) <= set(network.gateways):
            spare = min(set(self.central) - set(self.chassis), default=None)
            return (
                f"Add {spare} to ovn_chassis, but not to ovn_gateways."
                if spare
                else "Set ovn_max_gateways: 1 for a cold standby, or add a chassis."
            )
        return (
            "Run overlay.ovn.site with a third chassis that has tunnels to both." if self.uses_witness else "Set ovn_gateway_witness: true."
        )

    def _database_impact(self) -> Impact:
        if not self.central:
            return Impact("A failover also needs the databases, whose redundancy is unknown because another tool manages them.")
        if not self._critical:
            return Impact("The databases tolerate the crash of any one host.", harmless=True)
        return Impact(
            f"A crash of {' or '.join(self._critical)} stops the databases, and with them all changes and failovers. "
            f"To avoid that, {self._database_remedy}.",
            len(self.central) == 2,
        )
