# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where the databases listen with TLS: rows of Connection (ovn-nb(5), ovn-sb(5)), which all members of a cluster share. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ..errors import Fault
from .places import ADMIN_PORT, PORTS
from .site import Site, place_of

# Not the owner that tasks have by default, whose documents would remove the rows that they connect by.
OWNER = "overlay.ovn.central"


def wanted(database: str, places: Collection[str]) -> dict[str, str]:
    """Targets and their roles, for central hosts with these addresses. One host's ovn-northd and tools use its socket."""
    place = next(iter(places)) if len(places) == 1 else "[::]" if any(":" in each for each in places) else "0.0.0.0"
    roles = {PORTS[database]: ""}
    if database == "OVN_Southbound":
        roles = {PORTS[database]: "ovn-controller", **({ADMIN_PORT: ""} if len(places) > 1 else {})}
    return {f"pssl:{port}:{place}": role for port, role in roles.items()}


def changes(site: Site, tls: bool, probe: int) -> Iterator[dict]:
    """Options for nb_connection or sb_connection, and the C(host) that takes them. What goes comes first, as it frees its port."""
    host = site.teller or site.founder or min(site.members)
    there = {each["target"]: each for each in site.seen.get(host, {}).get("connections", ())}
    targets = wanted(site.name, [place_of(each) for each in site.addresses.values()]) if tls else {}
    step = {"name": site.name, "host": host, "owner": OWNER, "inactivity_probe": probe}
    for target, row in there.items():
        if row["owner"] == OWNER and target not in targets:
            yield {**step, "target": target, "role": row["role"], "state": "absent"}
    for target, role in targets.items():
        if target not in there or (there[target]["role"], there[target]["inactivity_probe"]) != (role, probe):
            yield {**step, "target": target, "role": role, "state": "present"}


def tls_faults(site: Site) -> Iterator[Fault]:
    """Rows of others that would take a port of ours, or leave the database open beside TLS."""
    targets = wanted(site.name, [place_of(each) for each in site.addresses.values()])
    ports = {target.split(":")[1] for target in targets}
    rows = {each["target"]: each["owner"] for look in site.seen.values() for each in look.get("connections", ())}
    for target in sorted(rows.keys() - targets.keys()):
        how, port, place = [*target.split(":", 2), "", ""][:3]
        is_open = how == "ptcp" and not place.startswith(("127.", "[::1]"))
        if rows[target] != OWNER and (is_open or how in ("ptcp", "pssl") and port in ports):
            yield Fault(site.name, f"a row of Connection that the role has not made, {target}, would {'let everybody in' if is_open else 'take its port'}. "
                                   "Remove it (nb_connection or sb_connection, state: absent), or set ovn_tls: false.")


def is_serving(site: Site, tls: bool) -> bool:
    """Whether clients can connect by now as they are to."""
    for host, look in site.seen.items():
        targets = {*look["remotes"], *(each["target"] for each in look["connections"])}
        places = (place_of(site.addresses[host]), "0.0.0.0", "[::]")
        if any(f"{'pssl' if tls else 'ptcp'}:{PORTS[site.name]}:{place}" in targets for place in places):
            return True
    return False
