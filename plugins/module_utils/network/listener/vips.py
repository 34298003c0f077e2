# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Virtual addresses with those that serve behind them, and the load balancers that they make."""

from __future__ import annotations

from dataclasses import dataclass, field
from itertools import cycle

from ...errors import sure
from ...model import northbound as nb
from ...model.edits import Members, Merge
from ...model.marks import DRAINED_MARK
from ...model.rows import Ref, Row, row
from ..base.addresses import Address
from ..base.names import Names
from ..base.refs import Refs
from ..state.document import Observed
from .health import Probe

PROTOCOLS = ("tcp", "udp")
# A VIP without a port forwards every protocol. If its address is also a NAT source, ovn-northd does not reverse SNAT for the protocol
# of its row (lr_in_unsnat, priority 120), which breaks outbound connections. The row must have one, so it gets the least used.
ALL_PORTS_PROTOCOL = "sctp"


@dataclass(frozen=True)
class Vip:
    """One port of a listen address, and who answers, in order."""

    protocol: str
    port: int
    targets: tuple[tuple[Address, int | None], ...]
    probe: Probe | None = None


@dataclass(frozen=True)
class Balancers:
    """The load balancers of one listen address: one for each protocol."""

    names: Names
    address: Address
    vips: tuple[Vip, ...]
    # The marks of every row, and what those that remember the entry carry beside it.
    marks: dict[str, str | None]
    memory: dict[str, str]
    observed: Observed
    # For which addresses routers answer who asks for them (ovn-nb(5), Load_Balancer:options:neighbor_responder).
    responder: str | None = None
    # Where targets are attached and are probed from, PORT:SOURCE, by their address.
    mappings: dict[str, str] = field(default_factory=dict)
    # The address of the VIPs, if a host translates the listen address before packets reach OVN.
    vip_address: Address | None = None
    # The protocols that have a row even without a VIP.
    required: tuple[str, ...] = ()
    # Replaces the listen address in the names of the rows.
    stem: str = ""
    # The addresses that VIPs with a health check must not select.
    drained: frozenset[Address] = frozenset()
    # The value of selection_fields, or None to leave that column alone.
    selection: frozenset[str] | None = None

    def rows(self) -> list[Row]:
        """The balancers at the router and at the switch, so that the network's own instances reach them too. Without a virtual
        address there is one that only remembers, and that nothing holds."""
        protocols = [protocol for protocol in PROTOCOLS if protocol in self.required or any(vip.protocol == protocol for vip in self.vips)]
        refs = frozenset(balancer(self.names, self.stem or self.address, protocol) for protocol in protocols or ["tcp"])
        held = Members(add=refs) if protocols else Members(remove=refs)
        network = Refs(self.names)
        holders = [Row(each, {"load_balancer": held}) for each in (network.router, network.internal_switch)]
        return [*(each for protocol in protocols or ["tcp"] for each in self._of(protocol)), *holders]

    def _of(self, protocol: str) -> list[Row]:
        ref = balancer(self.names, self.stem or self.address, protocol)
        vips = [vip for vip in self.vips if vip.protocol == protocol]
        return [self._balancer(ref, protocol, vips), *(self._check(vip, ref) for vip in vips if vip.probe)]

    def _balancer(self, ref: Ref, protocol: str, vips: list[Vip]) -> Row:
        probed = {written(address) for vip in vips if vip.probe for address, _port in vip.targets}
        drained = probed.intersection(map(written, self.drained))
        return Row(ref, {
            "protocol": protocol,
            **({} if self.selection is None else {"selection_fields": self.selection}),
            "options": Merge({"neighbor_responder": self.responder, **(flushing(self.observed) if protocol == "udp" else {})}),
            "vips": {endpoint(self.vip_address or self.address, vip.port): self._backends(vip) for vip in vips},
            "ip_port_mappings": {address: self.mappings[address] for address in sorted((probed - drained) & self.mappings.keys())},
            "external_ids": Merge({**self.marks, **self.memory, DRAINED_MARK: " ".join(sorted(drained)) or None}),
        })

    def _backends(self, vip: Vip) -> str:
        """Return the backends of a VIP.

        With selection_fields, a client's hash selects a position among the backends in service. Another backend therefore takes the
        position of a drained one, so that the later ones keep their positions and their clients.
        """
        targets = list(dict.fromkeys(vip.targets))
        active = [each for each in targets if each[0] not in self.drained]
        if self.selection and vip.probe and active:
            positions = targets[:targets.index(active[-1]) + 1]
            substitutes = cycle(active)
            targets = [*(each if each in active else next(substitutes) for each in positions), *(each for each in targets if each not in active)]
        return ",".join(endpoint(*each) for each in targets)

    def _check(self, vip: Vip, ref: Ref) -> Row:
        return row(nb.LOAD_BALANCER_HEALTH_CHECK, (endpoint(self.vip_address or self.address, vip.port),), {
            "options": sure(vip.probe).options(),
            "external_ids": Merge(self.marks),
        }, parent=ref)


def flushing(observed: Observed) -> dict[str, str]:
    """Return the option that deletes the tracked connections of a removed backend. A UDP stream would otherwise never leave it."""
    return observed.supported({"ct_flush": "true"})


def balancer(names: Names, address: Address | str, protocol: str) -> Ref:
    """The load balancer of a listen address for a protocol."""
    return Ref(nb.LOAD_BALANCER, (f"{names.load_balancer(str(address))}-{protocol}",))


def balancers_absent(names: Names, address: Address | str) -> list[Row]:
    return [Row(balancer(names, address, protocol), state="absent") for protocol in PROTOCOLS]


def endpoint(address: Address, port: int | None) -> str:
    """An address and its port as OVN writes them."""
    return f"{written(address)}:{port}" if port else str(address)


def written(address: Address) -> str:
    """An address as it stands before a port."""
    return f"[{address}]" if address.version == 6 else str(address)
