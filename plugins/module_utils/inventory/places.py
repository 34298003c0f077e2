# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts of instances and NICs, and the chassis that their ports request.

A place is a string: one chassis, "SOURCE,DESTINATION" during a live migration, or ANY_OF followed by the chassis of a host list.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

ANY_OF = "any of "


def instance_hosts(instance: Mapping[str, Any]) -> list[str]:
    """Return the option host of an instance as a list."""
    return list(instance["host"]) if isinstance(instance["host"], (list, tuple)) else [instance["host"]]


def listed_hosts(nic: Mapping[str, Any]) -> list[str]:
    """Return the hosts on which the instance of a NIC can start."""
    return nic.get("hosts", [nic["host"]])


def nic_hosts(nic: Mapping[str, Any]) -> list[str]:
    """Return the listed hosts of a NIC, and the destination of its live migration if it has one."""
    return list(dict.fromkeys((*listed_hosts(nic), nic.get("to_host", nic["host"]))))


def desired_place(nic: Mapping[str, Any]) -> str:
    """Return the place that the inventory gives a NIC."""
    return _place(nic["chassis"], nic.get("to_chassis"))


def stored_place(options: Mapping[str, Any]) -> str:
    """Return the place that options of network_nic describe."""
    return _place(options.get("requested_chassis") or "", options.get("migrate_to"))


def place_options(place: str) -> dict[str, str]:
    """Return the options of network_nic for a place."""
    if is_host_list(place):
        return {"requested_chassis": place.removeprefix(ANY_OF)}
    return dict(zip(("requested_chassis", "migrate_to"), place.split(",")))


def place_chassis(place: str) -> list[str]:
    return place.removeprefix(ANY_OF).split(",")


def is_host_list(place: str) -> bool:
    return place.startswith(ANY_OF)


def _place(requested: str, destination: str | None) -> str:
    return ANY_OF + requested if "," in requested else ",".join(filter(None, (requested, destination)))
