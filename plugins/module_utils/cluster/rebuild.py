# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""With whose rows the databases begin anew: those of a backup, or of the server that knows most. Pure."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import PurePosixPath

from ..errors import Fault, first_few
from .backup import STAMPED
from .places import DATABASES
from .site import Site

LAST = "last"


def unreached(looks: dict[str, dict | None]) -> Iterator[Fault]:
    if dead := [host for host, look in looks.items() if not look]:
        yield Fault("ovn_central", f"no answer from {', '.join(dead)}, whose servers would go on with other rows. Take hosts that are lost out "
                                   "of the group, and see that they stay switched off.")


def restoration(files: dict[str, list[dict]], asked: str) -> tuple[list[Fault], list[dict]]:
    """What is against it, and for each database the C(host) that has its backup as C(src). C(files) are those of all backups, by host."""
    backups: dict[str, tuple[str, PurePosixPath]] = {}
    for host, found in sorted(files.items()):
        paths = {PurePosixPath(each["path"]) for each in found}
        for folder in {path.parent for path in paths if not path.parent.name.startswith(".")}:
            if all(folder / f"ovn{short}_db.db" in paths for short in DATABASES.values()):
                backups.setdefault(folder.name, (host, folder))
    name = max(filter(STAMPED.fullmatch, backups), default=LAST) if asked == LAST else asked
    if name not in backups:
        remedy = (f"Say which: -e ovn_restore=NAME, or {LAST}. There are: {first_few(sorted(backups, reverse=True), 20)}" if backups
                  else "Copy the folder of one into ovn_central_backup_dir on any central host")
        return [Fault("ovn_restore", f"{f'no central host has a backup {asked!r}' if asked else 'no backup is named'}. {remedy}.")], []
    host, folder = backups[name]
    return [], [{"name": database, "host": host, "src": str(folder / f"ovn{short}_db.db"),
                 "text": f"{database} gets the rows of the backup {name}, from {host}. What was written since is lost."}
                for database, short in DATABASES.items()]


def recovery(found: list[Site]) -> tuple[list[Fault], list[dict]]:
    """What is against it, and for each database without a leader the C(host) whose log is the longest, as an election has it (ovsdb(7))."""
    lost = [site for site in found if site.members and not site.has_quorum]
    faults = [Fault(site.name, text) for site in lost for text in _of_logs(site)]
    if not lost:
        faults = [Fault("", "No cluster is without a leader, so there is nothing to recover. The playbook site lets hosts join, and goes on "
                            "with a recovery that was broken off; central_remove takes out those that are dead.")]
    return faults, [] if faults else [_source(site) for site in lost]


def _ends(site: Site) -> dict[str, tuple[int, int]]:
    return {host: (look["log_end"]["term"], look["log_end"]["index"]) for host, look in sorted(site.members.items()) if look["log_end"]}


def _of_logs(site: Site) -> Iterator[str]:
    if not _ends(site):
        yield "no host has a file of the cluster that can be read. Go back to a backup: the playbook central_restore."
    if len({site.members[host]["cluster_id"] for host in _ends(site)}) + len(site.filled) > 1:
        yield (f"{', '.join([*_ends(site), *site.filled])} are not all of one cluster. Only you know whose rows are right: on the others, stop "
               "ovn-central and move the file away.")


def _source(site: Site) -> dict:
    ends = _ends(site)
    host = max(ends, key=ends.__getitem__)
    logs = "; ".join(f"{each}: term {term}, entry {index}" for each, (term, index) in ends.items())
    return {"name": site.name, "host": host, "src": None,
            "text": f"{site.name} begins anew with the rows of {host}, whose log is the longest ({logs}). What only the lost servers had is "
                    "lost, and a last change that was never acknowledged may take effect."}
