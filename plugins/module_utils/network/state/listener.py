# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What forwards and load balancers have in common."""

from __future__ import annotations

from dataclasses import dataclass, field

from ...model import values
from ...model.marks import FORWARD_MARK, LOAD_BALANCER_MARK
from ..base.addresses import Address
from ..base.names import Names

MARKS = {"network_forwards": FORWARD_MARK, "network_load_balancers": LOAD_BALANCER_MARK}
TITLES = {"network_forwards": "forward", "network_load_balancers": "load balancer"}


@dataclass(frozen=True)
class Listener:
    """An unspecified C(address) leaves the choice to us; C(picked) is then
    the one that was chosen."""

    kind: str
    identity: tuple
    address: Address
    picked: Address | None
    options: dict = field(compare=False)

    @property
    def network(self) -> str:
        return self.identity[0]

    @property
    def listen_address(self) -> str:
        """The address as it was asked for."""
        return self.identity[1]

    @property
    def host(self) -> str | None:
        """The chassis that owns the listen address, if the ports are published on a host."""
        return self.options.get("host")

    def listen_ports(self) -> dict[tuple[str, int] | None, object]:
        """Return a comparable target for each protocol and port. The key None stands for all other ports."""
        return {}

    @property
    def is_automatic(self) -> bool:
        return self.address.is_unspecified

    @property
    def follows_nics(self) -> bool:
        """Whether its rows change when a NIC of the network comes, goes or gets another address."""
        return False

    @property
    def target_options(self) -> list[tuple[str, Address]]:
        """Return the targets that are given by address, each after the path of its option."""
        return []

    @property
    def target_addresses(self) -> list[Address]:
        """Return the targets that are given by address."""
        return [address for _option, address in self.target_options]

    def instances(self) -> set[str]:
        """Return the targets that are given by instance name."""
        return set()

    @property
    def is_probed(self) -> bool:
        """Whether those behind it are asked if they are well."""
        return False

    @property
    def title(self) -> str:
        return f"{TITLES[self.kind]} {self.listen_address} of network {self.network}"

    def row_stem(self, address: Address) -> str:
        """Return the part of its load balancers' names that follows from its listen address."""
        return str(address)

    def mark(self, names: Names) -> tuple[str, str]:
        """What every row of its own carries; the same whatever address is chosen for it."""
        return MARKS[self.kind], names.load_balancer(str(self.address))


def identity(options: dict) -> tuple:
    """Who an entry is: its network, and its listen address in the one form that addresses have."""
    text = str(options["listen_address"])
    try:
        return options["network"], values.ip(text)
    except ValueError:
        return options["network"], text
