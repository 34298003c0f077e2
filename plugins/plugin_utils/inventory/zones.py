# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate the DNS zones of an inventory."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault
from ansible_collections.overlay.ovn.plugins.module_utils.input.normalize import Normalizer
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.reading import Reading
from ansible_collections.overlay.ovn.plugins.module_utils.network.document.zone import read_zone
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.network_zone import ARGUMENTS as ZONE_OPTIONS
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.options.checked import Checker


def anonymous_peers(zones: Iterable[dict]) -> list[str]:
    """Return the zone and name of each zone transfer peer that has neither an address nor a key."""
    return [
        f"{zone['name']} {peer['name']}"
        for zone in zones
        for peer in zone.get("peers") or []
        if not (peer.get("address") or peer.get("key"))
    ]


def zone_errors(zones: Iterable[Mapping[str, Any]]) -> Iterator[Fault]:
    """Yield the errors in the names and records of ovn_dns_zones."""
    for index, zone in enumerate(zones):
        options = {name: spec for name, spec in ZONE_OPTIONS.items() if name in zone}
        path, normalizer = f"ovn_dns_zones[{index}]", Normalizer()
        canonical = normalizer.options(options, {name: zone[name] for name in options}, path)
        reading = Reading(Checker(options).check(canonical)[0], path)
        if not normalizer.faults:
            read_zone(reading)
        yield from (Fault(fault.path, fault.message, zone["name"]) for fault in (*normalizer.faults, *reading.faults))
