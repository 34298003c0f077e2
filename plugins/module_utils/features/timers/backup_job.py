# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The program of the backup timer."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from ...cluster.backup import NONE_MADE, run_database_backup
from ...cluster.configuration import RESTORE_MARKER
from ...errors import Refused


def create_backup(settings: dict[str, Any]) -> None:
    """Create a timestamped backup, unless a restore is under way: half-restored data must not displace the backup being restored."""
    if Path(settings["database_folder"], RESTORE_MARKER).exists():
        raise Refused(
            "A database restore is in progress or was interrupted. Complete it with the overlay.ovn.central_restore playbook.", NONE_MADE
        )
    run_database_backup({**settings, "name": None, "compact": False}, False)
