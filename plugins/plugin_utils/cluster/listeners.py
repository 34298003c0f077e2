# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the Connection rows (ovn-nb(5), ovn-sb(5)) for TLS listeners, which all RAFT members share. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ...module_utils.cluster.places import ADMIN_PORT, PORTS
from ...module_utils.cluster.site import Site, place_of
from ...module_utils.errors import Fault

# Differs from the default owner, so that a topology task cannot delete the listener that it is connected to.
OWNER = "overlay.ovn.central"


def wanted(database: str, places: Collection[str], rbac: bool = True) -> dict[str, str]:
    """Return the RBAC role of each listener target. A single central host needs no admin port, because it uses Unix sockets."""
    place = next(iter(places)) if len(places) == 1 else "[::]" if any(":" in each for each in places) else "0.0.0.0"
    roles = {PORTS[database]: ""}
    if database == "OVN_Southbound":
        roles = {PORTS[database]: "ovn-controller" if rbac else "", **({ADMIN_PORT: ""} if len(places) > 1 else {})}
    return {f"pssl:{port}:{place}": role for port, role in roles.items()}


def changes(site: Site, tls: bool, probe: int, rbac: bool = True) -> Iterator[dict]:
    """Yield options for nb_connection or sb_connection, with the C(host) to run on. Deletions come first, to free their ports."""
    host = site.teller or site.bootstrap_host or min(site.members)
    there = {each["target"]: each for each in site.seen.get(host, {}).get("connections", ())}
    targets = wanted(site.name, [place_of(each) for each in site.addresses.values()], rbac) if tls else {}
    step = {"name": site.name, "host": host, "owner": OWNER, "inactivity_probe": probe}
    for target, row in there.items():
        # Recreating a listener closes its sessions, which would otherwise keep their previous RBAC role.
        if row["owner"] == OWNER and targets.get(target) != row["role"]:
            yield {**step, "target": target, "role": row["role"], "state": "absent"}
    for target, role in targets.items():
        if target not in there or (there[target]["role"], there[target]["inactivity_probe"]) != (role, probe):
            yield {**step, "target": target, "role": role, "state": "present"}


def tls_faults(site: Site) -> Iterator[Fault]:
    """Yield errors for unmanaged Connection rows that use a required port or allow access without TLS."""
    targets = wanted(site.name, [place_of(each) for each in site.addresses.values()])
    ports = {target.split(":")[1] for target in targets}
    rows = {each["target"]: each["owner"] for look in site.seen.values() for each in look.get("connections", ())}
    for target in sorted(rows.keys() - targets.keys()):
        how, port, place = [*target.split(":", 2), "", ""][:3]
        is_open = how == "ptcp" and not place.startswith(("127.", "[::1]"))
        if rows[target] != OWNER and (is_open or how in ("ptcp", "pssl") and port in ports):
            yield Fault(
                site.name,
                (
                    f"the Connection row {target} "
                    f"{'allows access without TLS' if is_open else 'uses a port that the role needs'}. "
                    "The overlay.ovn.central role does not manage that row. "
                    "Delete it (use the nb_connection or sb_connection module with state: absent), or set ovn_tls: false."
                ),
            )


def is_serving(site: Site, tls: bool) -> bool:
    """Return whether a server already accepts clients over the desired transport."""
    for host, look in site.seen.items():
        targets = {*look["remotes"], *(each["target"] for each in look["connections"])}
        places = (place_of(site.addresses[host]), "0.0.0.0", "[::]")
        if any(f"{'pssl' if tls else 'ptcp'}:{PORTS[site.name]}:{place}" in targets for place in places):
            return True
    return False
