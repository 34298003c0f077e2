# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the data to rebuild the databases from: a backup, or the member with the most recent RAFT log. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from pathlib import PurePosixPath

from ...module_utils.cluster.backup import STAMPED
from ...module_utils.cluster.places import DATABASES
from ...module_utils.cluster.site import Site
from ...module_utils.errors import Fault, first_few

LAST = "last"


def unreached(looks: dict[str, dict | None]) -> Iterator[Fault]:
    if dead := [host for host, look in looks.items() if not look]:
        yield Fault(
            "ovn_central",
            (
                f"cannot reach {', '.join(dead)}. "
                "Rebuilding the cluster requires every central host, because a skipped host would keep serving its old data. "
                "If a host is permanently lost, remove it from the group ovn_central and keep it powered off."
            ),
        )


def interrupted_restore(looks: dict[str, dict | None]) -> list[Fault]:
    """Return an error if a restore stopped before all database files were replaced."""
    for host, look in looks.items():
        if name := (look or {}).get("configuration", {}).get("interrupted_restore"):
            return [
                Fault(
                    "",
                    f"A database restore was interrupted on {host}. Finish it by running the overlay.ovn.central_restore playbook again with "
                    f"-e ovn_restore_backup={name} -e ovn_central_confirm=true.",
                )
            ]
    return []


def restoration(files: dict[str, list[dict]], asked: str, serving: Collection[str] = ()) -> tuple[list[Fault], list[dict]]:
    """Return errors, and the C(host) and C(src) of each database's backup. C(files) lists the backup files by host."""
    backups: dict[str, tuple[str, PurePosixPath]] = {}
    # Prefer a host with running databases, where the backup can be compared with the current data.
    for host, found in sorted(files.items(), key=lambda item: (item[0] not in serving, item[0])):
        paths = {PurePosixPath(each["path"]) for each in found}
        for folder in {path.parent for path in paths if not path.parent.name.startswith(".")}:
            if all(folder / f"ovn{short}_db.db" in paths for short in DATABASES.values()):
                backups.setdefault(folder.name, (host, folder))
    name = max(filter(STAMPED.fullmatch, backups), default=LAST) if asked == LAST else asked
    if name not in backups:
        remedy = (
            f"Set it to {LAST} or to one of these names: {first_few(sorted(backups, reverse=True), 20)}"
            if backups
            else "Copy a backup directory into ovn_central_backup_dir on any central host"
        )
        return [
            Fault("ovn_restore_backup", f"{f'no central host has a backup {asked!r}' if asked else 'no backup was selected'}. {remedy}.")
        ], []
    host, folder = backups[name]
    return [], [
        {
            "name": database,
            "host": host,
            "src": str(folder / f"ovn{short}_db.db"),
            "text": f"{database} will be restored from the backup {name} on {host}. All changes made after that backup will be lost.",
        }
        for database, short in DATABASES.items()
    ]


def recovery(found: list[Site]) -> tuple[list[Fault], list[dict]]:
    """Return errors, and for each database without a quorum the C(host) whose log would win an election (ovsdb(7))."""
    lost = [site for site in found if site.members and not site.has_quorum]
    faults = [Fault(site.name, text) for site in lost for text in _of_logs(site)]
    if not lost:
        faults = [
            Fault(
                "",
                (
                    "No cluster has lost its quorum, so there is nothing to recover. "
                    "To add hosts or finish an interrupted recovery, run the overlay.ovn.site playbook. "
                    "To remove dead members, run the overlay.ovn.central_remove playbook."
                ),
            )
        ]
    return faults, [] if faults else [_source(site) for site in lost]


def _ends(site: Site) -> dict[str, tuple[int, int]]:
    return {host: (look["log_end"]["term"], look["log_end"]["index"]) for host, look in sorted(site.members.items()) if look["log_end"]}


def _of_logs(site: Site) -> Iterator[str]:
    if not _ends(site):
        yield "no host has a readable database file of the cluster. Restore a backup with the overlay.ovn.central_restore playbook."
    if len({site.members[host]["cluster_id"] for host in _ends(site)}) + len(site.filled) > 1:
        yield (
            f"the databases on {', '.join([*_ends(site), *site.filled])} do not all belong to the same cluster. "
            "Decide which hosts have the correct data. On the other hosts, stop ovn-central and move the database file away."
        )


def _source(site: Site) -> dict:
    ends = _ends(site)
    host = max(ends, key=ends.__getitem__)
    logs = "; ".join(f"{each}: term {term}, entry {index}" for each, (term, index) in ends.items())
    return {
        "name": site.name,
        "host": host,
        "src": None,
        "text": (
            f"{site.name} will be rebuilt from the data on {host}, which has the most recent RAFT log ({logs}). "
            "Changes that reached only the lost members will be lost, and the last change in the log may take effect even if it was "
            "never confirmed to the client."
        ),
    }
