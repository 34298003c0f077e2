# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _nat_state module: export the conntrack entries of routers from a gateway, or import them on the next one."""

from __future__ import annotations

import base64
import time
import zlib
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Any, TypeVar

from ...arguments import OPEN_VSWITCH_CONNECTION
from ...connect import Connection
from ...errors import Refused, first_few
from ...host.conntrack_transfer import Conntrack, attributes, pack
from ...ovsdb import operations as op

ROUTER = {"name": {"type": "str", "required": True}, "datapath": {"type": "str", "required": True}}
ARGUMENTS = {
    **OPEN_VSWITCH_CONNECTION,
    "chassis": {"type": "str", "required": True},
    "routers": {"type": "list", "elements": "dict", "required": True, "options": ROUTER},
    "zones": {"type": "dict", "no_log": True},
    "replace": {"type": "bool", "default": False},
}
MAX_ENTRIES, SECONDS, ZONE_SECONDS = 200_000, 60, 10
# The share of nf_conntrack_max that an import may fill, so that the host can still track new connections.
MAX_LOAD = 0.9
SYSCTL = Path("/proc/sys/net/netfilter")
T = TypeVar("T")


def run_nat_state(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Import the option `zones`, or return the host's `zones` if it is not set. Their keys have the form ROUTER/snat and ROUTER/dnat."""
    zones = _await_zones(params)
    try:
        with closing(Conntrack()) as table:
            if params["zones"] is None:
                return {"changed": False, "zones": export_entries(table, zones)}
            return {"changed": False, "created": 0 if check_mode else import_entries(table, zones, params["zones"], params["replace"])}
    except PermissionError:
        raise
    except OSError as exc:
        raise Refused(f"the kernel rejects the request ({exc.strerror}). Check that it can load nf_conntrack_netlink.") from exc


def export_entries(table: Conntrack, zones: dict[str, int]) -> dict[str, str]:
    """Return the compressed entries of each zone that has any."""
    found: dict[int, list[bytes]] = {zone: [] for zone in zones.values()}
    for count, (zone, entry) in enumerate(_within_time(table.read(found)), 1):
        if count > MAX_ENTRIES:
            raise Refused(f"the routers have more than {MAX_ENTRIES} connections.")
        found[zone].append(pack({1: entry}))
    return {key: base64.b64encode(zlib.compress(b"".join(found[zone]), 1)).decode() for key, zone in zones.items() if found[zone]}


def import_entries(table: Conntrack, zones: dict[str, int], exported: dict[str, str], replace: bool) -> int:
    """Create the entries from export_entries(), and return the number of new ones."""
    entries = [
        (zones[key], entry)
        for key, text in exported.items()
        if key in zones
        for _kind, entry in attributes(zlib.decompress(base64.b64decode(text)))
    ]
    used, limit = (int((SYSCTL / f"nf_conntrack_{name}").read_text()) for name in ("count", "max"))
    # The second copy finds most of its entries in the table.
    if limit and used + (len(entries) if replace else 0) > limit * MAX_LOAD:
        raise Refused(f"{len(entries)} entries do not fit into the conntrack table. Increase net.netfilter.nf_conntrack_max ({limit}).")
    return sum(table.add(zone, entry, replace) for zone, entry in _within_time(entries))


def _within_time(items: Iterable[T]) -> Iterator[T]:
    deadline = time.monotonic() + SECONDS
    for item in items:
        if time.monotonic() > deadline:
            raise Refused(f"the copy takes longer than {SECONDS} s.")
        yield item


def _await_zones(params: dict[str, Any]) -> dict[str, int]:
    """Return the zones that only these routers use. ovn-controller records a zone on the integration bridge after flushing it."""
    deadline = time.monotonic() + ZONE_SECONDS
    with Connection.of(params).open_vswitch() as session:
        while True:
            roots, bridges = session.read(
                [op.select("Open_vSwitch", [], ["external_ids"]), op.select("Bridge", [], ["name", "external_ids"])]
            )
            settings = roots[0]["external_ids"] if roots else {}
            if settings.get("system-id") != params["chassis"]:
                raise Refused(f"its system ID is not {params['chassis']}.")
            keys: dict[str, str] = next((row["external_ids"] for row in bridges if row["name"] == settings.get("ovn-bridge", "br-int")), {})
            # OVN 23.03 names a zone after the southbound datapath.
            zones = {
                f"{router['name']}/{kind}": keys.get(f"ct-zone-{router['name']}_{kind}") or keys.get(f"ct-zone-{router['datapath']}_{kind}")
                for router in params["routers"]
                for kind in ("dnat", "snat")
            }
            if not (missing := sorted({key.partition("/")[0] for key, zone in zones.items() if zone is None})):
                break
            if time.monotonic() > deadline:
                raise Refused(f"ovn-controller has no conntrack zones for {first_few(missing)}.")
            time.sleep(0.2)
    # The router option snat-ct-zone can select the host's own zone, or that of another router.
    users = Counter(zone for key, zone in keys.items() if key.startswith("ct-zone-"))
    return {key: int(zone) for key, zone in zones.items() if zone and zone != "0" and users[zone] == 1}
