# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks of those behind a load balancer: how they are probed, and from where."""

from __future__ import annotations

from dataclasses import dataclass

from ...model import values
from ..base import forms
from ..base.addresses import Address, last_usable
from ..base.reading import Reading
from ..state.derived import derived
from ..state.document import Document, Network
from ..state.nic_addressing import addressing

COUNT = range(1, 2**31)
# From this release on northd probes from an address that a router has.
FROM_ROUTER = (25, 9, 90)
# The first version of ovn-northd that monitors IPv6 backends, which became 23.03.
IPV6_PROBES = (22, 12, 90)


@dataclass(frozen=True)
class Probe:
    """How often one is probed, how long an answer may take, and after how many probes it is believed to be up or down."""

    interval: int
    timeout: int
    success_count: int
    failure_count: int

    def options(self) -> dict[str, str]:
        return {name: str(value) for name, value in vars(self).items()}


def read_probe(reading: Reading) -> Probe | None:
    """The health check of an entry; None when it has none."""
    if not reading.get("healthcheck"):
        return None
    names = ("interval", "timeout", "success_count", "failure_count")
    numbers = [reading.checked(f"healthcheck_{name}", forms.within, reading.get(f"healthcheck_{name}"), COUNT) for name in names]
    return Probe(*numbers)


def probe_source(network: Network, version: int, document: Document) -> Address | None:
    """The address that probes come from: the router's as LXD has it, where northd can, else the last that a host could have, which
    is Incus' choice."""
    side = network.settings.sides[version]
    if side.subnet is None:
        return None
    return side.router if _from_router(network, version, document) else last_usable(side.subnet)


def reserved_source(network: Network, version: int, document: Document) -> Address | None:
    """The same, where no host may have it."""
    source = probe_source(network, version, document)
    return None if source == network.settings.sides[version].router else source


def require_probe_support(version: int, document: Document) -> None:
    """Raise ValueError if ovn-northd ignores health checks of this IP version."""
    release = northd_release(document.observed.northd)
    if version == 6 and release and release < IPV6_PROBES:
        raise ValueError(f"IPv6 health checks need OVN 23.03 or newer; ovn-northd {document.observed.northd.partition('-')[0]} ignores them, "
                         "so a failed backend is not detected. Upgrade OVN, or set healthcheck: false.")


@derived
def unprobeable(name: str, version: int, document: Document) -> dict[Address, str]:
    """Return the addresses of NICs that fail a health check even if they work, each with the reason and its remedy."""
    network = document.networks[name]
    # The instance sends its reply through the router, but OVN accepts it only from the instance's own port.
    is_routed = network.settings.sides[version].l3only and not _from_router(network, version, document)
    found: dict[Address, str] = {}
    for nic in document.nics_of(network.name):
        found |= dict.fromkeys(nic.shared, "it is a shared address. Use the NICs' own addresses, or set healthcheck: false.")
        if is_routed:
            found |= dict.fromkeys(addressing(nic, document).known, f"ipv{version}_l3only is set. Upgrade to OVN 26.03, or set healthcheck: false.")
        elif nic.migrate_to:
            found |= dict.fromkeys(addressing(nic, document).known, f"probes do not follow {nic.instance} to {nic.migrate_to}. "
                                                                    "Remove migrate_to as soon as the instance has moved.")
        elif nic.has_chassis_list:
            found |= dict.fromkeys(addressing(nic, document).known, f"probes reach {nic.instance} only on the first of its hosts. "
                                                                    "Give it one host, or set healthcheck: false.")
    return found


def _from_router(network: Network, version: int, document: Document) -> bool:
    is_preferred = not network.settings.is_incus or network.settings.sides[version].l3only
    return is_preferred and northd_release(document.observed.northd) >= FROM_ROUTER


def northd_release(text: str) -> tuple[int, ...]:
    """The release in what northd says of itself, such as 24.03.2-20.33.0-72.6."""
    words = text.partition("-")[0].split(".")
    return tuple(int(word) for word in words) if all(map(values.NUMBER.fullmatch, words)) else ()
