# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What an entry says of its NIC."""

from __future__ import annotations

import re

from ...model import values
from ..base import forms
from ..base.addresses import Address, Prefix, stable_mac
from ..base.names import Names, base_name
from ..base.reading import Reading
from ..state.nic import Nic
from ..state.settings import MTU_RANGE, Settings
from .bandwidth import read_bandwidth

NAME = re.compile(r"[a-zA-Z0-9]([a-zA-Z0-9_.-]*[a-zA-Z0-9])?")
NO_ADDRESS = "none"
VLANS = range(1, 4096)


def read_nic(reading: Reading, entries: dict | None = None) -> Nic:
    """The NIC of an entry; what is wrong with it goes to the reading."""
    network, instance, device = reading.get("network"), reading.get("instance"), reading.get("name", "eth0")
    settings = (entries or {}).get("networks", {}).get((network,))
    if settings:
        names, is_incus, has_hosts, uplink = network_around(settings)
    else:
        names = Names(reading.checked("base_name", base_name, network, reading.get("base_name")) or "")
        is_incus, has_hosts, uplink = False, False, None
    for option in ("instance", "instance_id", "name"):
        if reading.get(option) is not None:
            reading.checked(option, _name, reading.get(option))
    return Nic(
        names=names,
        network=network,
        instance=instance,
        device=device,
        instance_id=reading.get("instance_id", instance),
        mac=_mac(reading, f"{names.base}/{instance}/{device}"),
        fixed=_addresses(reading, "ipv{}_address"),
        denied=frozenset(version for version in (4, 6) if reading.get(f"ipv{version}_address") == NO_ADDRESS),
        routes=_prefixes(reading, "ipv{}_routes"),
        external=_prefixes(reading, "ipv{}_routes_external"),
        egress=_addresses(reading, "ipv{}_address_external"),
        acls=tuple(reading.get("security_acls", ())),
        promiscuous=bool(reading.get("security_promiscuous")),
        port_security=reading.get("port_security"),
        shared=tuple(address for where, text in reading.items("shared_addresses") if (address := reading.checked(where, forms.address, text))),
        nested=reading.get("nested"),
        vlan=_vlan(reading),
        bandwidth=read_bandwidth(reading),
        enabled=reading.get("enabled", True),
        connected=reading.get("connected", True),
        mtu=None if reading.get("mtu") is None else reading.checked("mtu", forms.within, reading.get("mtu"), MTU_RANGE, " bytes"),
        gateways=_gateways(reading),
        other_nics=None if reading.get("other_nics") == "none" else reading.get("other_nics"),
        chassis=reading.get("requested_chassis"),
        migrate_to=reading.get("migrate_to"),
        domain=_domain(reading),
        is_incus=is_incus,
        has_hosts=has_hosts,
        uplink=uplink,
        options=reading.options,
        text=reading.text,
    )


def network_around(settings: Settings) -> tuple[Names, bool, bool, str | None]:
    """What a NIC takes of its network when it is read."""
    has_hosts = any(side.l3only for side in settings.sides.values())
    return settings.names, settings.is_incus, has_hosts, settings.uplink.name if settings.uplink else None


def _name(text: str) -> str:
    if not NAME.fullmatch(text):
        raise ValueError(
            f"{text!r} cannot be used in a logical port name. "
            "Use letters, digits, hyphens, underscores and dots, and begin and end with a letter or a digit."
        )
    return text


def _mac(reading: Reading, seed: str) -> str:
    given = reading.get("hwaddr")
    return (reading.checked("hwaddr", values.unicast_mac, given) if given else stable_mac(seed)) or ""


def _addresses(reading: Reading, option: str) -> dict[int, Address]:
    found = {}
    for version in (4, 6):
        name = option.format(version)
        text = reading.get(name)
        if text and text != NO_ADDRESS and (address := reading.checked(name, forms.address, text, version)):
            found[version] = address
    return found


def _gateways(reading: Reading) -> dict[int, Address | None]:
    """Return the default gateways that the NIC overrides, by IP version."""
    return {version: None if text == NO_ADDRESS else reading.checked(option, forms.address, text, version)
            for version, option in ((4, "ipv4_gateway"), (6, "ipv6_gateway")) if (text := reading.get(option))}


def _prefixes(reading: Reading, option: str) -> dict[int, tuple[Prefix, ...]]:
    found = {}
    for version in (4, 6):
        each = [reading.checked(where, forms.prefix, text, version) for where, text in reading.items(option.format(version))]
        found[version] = tuple(prefix for prefix in each if prefix is not None)
    return found


def _vlan(reading: Reading) -> int | None:
    vlan = reading.get("vlan")
    if vlan is None:
        return None
    return reading.checked("vlan", forms.within, vlan, VLANS)


def _domain(reading: Reading) -> str | None:
    given = reading.get("dns_domain")
    return reading.checked("dns_domain", forms.domain, given) if given else None
