# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks of those behind a load balancer: how they are probed, and from where."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from ipaddress import ip_address

from ...model import values
from ...model.marks import PROBE_SOURCE_MARKS
from ...model.versions import is_on_branches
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
# On these branches, ovn-controller may ignore a new source address of a running health check (ovn-org/ovn commit 86b2478ad).
STALE_SOURCE_BRANCHES = "24.03", "25.09"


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
    is Incus' choice. That address stays when the subnet grows."""
    side = network.settings.sides[version]
    if side.subnet is None:
        return None
    if _from_router(network, version, document):
        return side.router
    current = _current_source(network.name, version, document)
    if current and current in side.subnet and current not in (side.subnet[0], side.subnet[-1], side.router):
        return current
    return last_usable(side.subnet)


def probed_versions(name: str, document: Document) -> list[int]:
    """Return the IP versions in which a network has health checks."""
    return sorted({each.address.version for each in document.load_balancers_of(name) if each.is_probed})


def probe_source_marks(network: Network, document: Document) -> dict[str, str | None]:
    """Return the external_ids of the internal switch that store the source addresses which no longer follow from the subnets."""
    probed = probed_versions(network.name, document)
    marks: dict[str, str | None] = {}
    for version, key in PROBE_SOURCE_MARKS.items():
        subnet = network.settings.sides[version].subnet
        source = reserved_source(network, version, document) if version in probed else None
        marks[key] = str(source) if source and subnet and source != last_usable(subnet) else None
    return marks


def require_same_source(network: Network, version: int, document: Document) -> None:
    """Raise ValueError if running health checks would get a new source address, which a chassis may ignore."""
    release, former = northd_release(document.observed.northd), document.former_network(network.settings.identity)
    if not former or not is_on_branches(release, *STALE_SOURCE_BRANCHES):
        return
    before, after = former.sides[version].subnet, network.settings.sides[version].subnet
    current = _current_source(network.name, version, document)
    # In an unrelated subnet, the backends have new addresses and therefore new health checks.
    if current and before and after and before.overlaps(after) and current != probe_source(network, version, document):
        raise ValueError(f"health checks are sent from {current}, which is not a free address of the new subnet {after}. This release of OVN "
                         "may keep using it, and take all backends out of service. Set healthcheck: false on the network's load "
                         "balancers and pools while you change the subnet, and enable it again in a later run.")


@derived
def _current_source(name: str, version: int, document: Document) -> Address | None:
    """Return the reserved source address that running health checks have, if it may differ from the subnet's last address."""
    settings = document.networks[name].settings
    former = document.former_network(settings.identity)
    switch = document.observed.internal_switches.get((former or settings).names.internal_switch)
    if switch and version in switch.probe_sources:
        with suppress(ValueError):  # the next write replaces a damaged value
            if (stored := ip_address(switch.probe_sources[version])).version == version:
                return stored
    subnet = former.sides[version].subnet if former else None
    if subnet is None or subnet == settings.sides[version].subnet:
        return None
    running = [document.former_listener(each) for each in document.load_balancers_of(name)]
    return last_usable(subnet) if any(each and each.is_probed and each.address.version == version for each in running) else None


def reserved_source(network: Network, version: int, document: Document) -> Address | None:
    """The same, where no host may have it."""
    source = probe_source(network, version, document)
    return None if source == network.settings.sides[version].router else source


def require_probe_support(version: int, document: Document) -> None:
    """Raise ValueError if ovn-northd ignores health checks of this IP version."""
    release = northd_release(document.observed.northd)
    if version == 6 and release and release < IPV6_PROBES:
        raise ValueError(f"IPv6 health checks need OVN 23.03 or newer; ovn-northd {document.observed.northd.partition('-')[0]} ignores them, "
                         "so a failed backend is not detected. Set healthcheck: false.")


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
            found |= dict.fromkeys(addressing(nic, document).known, f"ipv{version}_l3only is set. Set healthcheck: false, or use OVN 26.03.2.")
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
