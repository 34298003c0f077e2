# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write the files of the default services, and a scheduled backup, with the code of a release from 2.0.0 on.

record_release.py runs this with that release in PYTHONPATH. The modules would start services on this machine, so the files come from the
diffs of dry runs.
"""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.features.timers import backup, backup_job
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import task as failover
from ansible_collections.overlay.ovn.plugins.module_utils.services import installer


def with_defaults(arguments: dict[str, Any], **options: object) -> dict[str, Any]:
    return {**{name: spec.get("default") for name, spec in arguments.items()}, **options}


def write_planned_files(result: dict[str, Any]) -> None:
    for change in result["diff"]:
        if "after_header" in change:
            Path(change["after_header"]).write_text(change["after"], encoding="utf-8")


def main(output: Path, databases: Path) -> None:
    directory = installer.UNITS = installer.PROGRAMS = output / "timers"
    directory.mkdir()
    timer = with_defaults(backup.ARGUMENTS, schedule="hourly", keep=3, folder="/srv/backups")
    write_planned_files(backup.run_backup_timer(timer, True))

    connections = {f"{name}_connection": [f"unix:{directory}/{name}.sock"] for name in ("ovs", "nb", "sb")}
    # Every host has the loopback address, so this one counts as the upstream router.
    services = with_defaults(failover.ARGUMENTS, gateway=True, central=True, upstream_routers={"UPLINK": ["127.0.0.1"]}, timeout=1)
    write_planned_files(failover.run_uplink_failover({**services, **connections}, True))

    settings = json.loads((directory / "backup.json").read_bytes())
    backup_job.create_backup({**settings, "folder": str(output / "backups"), "database_folder": databases, "run_folder": databases})


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
