# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read how a central host is configured. This needs neither root privileges nor a running server."""

from __future__ import annotations

import os
import re
from pathlib import Path
from typing import Any

from ..ovsdb.local_cluster import NORTHD_FILE
from ..system.addresses import service_address

TLS, TCP, CUSTOM = "tls", "tcp", "custom"
DEBIAN_OPTIONS, RPM_OPTIONS = "/etc/default/ovn-central", "/etc/sysconfig/ovn-northd"
# Every release of the central role has put its name into the options file.
ROLE = "overlay.ovn.central"
# roles/central/tasks/rebuild.yml writes both while it replaces the databases.
RECORDED_TRANSPORT = re.compile(rf"^# transport: ({TLS}|{TCP})$", re.MULTILINE)
RESTORE_MARKER = ".overlay-ovn-restore"


def read_configuration(params: dict[str, Any]) -> dict[str, Any]:
    """Return the C(configuration) value of cluster_info."""
    options = _read(Path(params["options_file"]))
    if not options and params["options_file"] == DEBIAN_OPTIONS:
        options = _read(Path(RPM_OPTIONS))
    members = re.findall(r"(?:ssl|tcp):([^,\s]+):6641\b", _read(Path(NORTHD_FILE)))
    deployed, connection = re.findall(r"(?m)^[^#\n]*--db-sb-addr=\[?([\da-fA-F.:]+)", options), params.get("connection_address")
    return {
        **({"address": service_address(connection, [*deployed, *members])} if connection else {}),
        "transport": _transport(options, params["certificate_folder"]),
        "interrupted_restore": _read(Path(params["database_folder"], RESTORE_MARKER)).strip() or None,
        "members": members,
        "root": os.geteuid() == 0,
    }


def _transport(text: str, certificates: str) -> str | None:
    """Return the transport that an ovn-ctl options file configures, or None if the file does not determine it."""
    if recorded := RECORDED_TRANSPORT.search(text):
        return recorded[1]
    options = re.sub(r"(?m)^\s*#.*", "", text)
    # As in ovn-ctl, the last occurrence wins, and an option without a value means yes.
    insecure = [value != "no" for value in dict(re.findall(r"--db-([ns]b)-create-insecure-remote(?:=(\w+))?", options)).values()]
    if ROLE not in text:
        return TCP if insecure == [True, True] else None
    if any(insecure):
        return TCP
    return TLS if f"={certificates}/current/" in options else CUSTOM


def _read(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8", errors="replace")
    except (FileNotFoundError, PermissionError):
        return ""
