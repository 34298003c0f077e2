# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the other members of a central host's RAFT cluster, in the files that the central role installs."""

from __future__ import annotations

import os
import re
from collections.abc import Sequence
from pathlib import Path

from ..errors import InvalidInput
from .endpoint import Endpoint, Tls, parse_endpoints

# The defaults of nb_connection and sb_connection.
SOCKETS = {"OVN_Northbound": "/var/run/ovn/ovnnb_db.sock", "OVN_Southbound": "/var/run/ovn/ovnsb_db.sock"}
# The endpoints with which ovn-northd connects. Like the sockets, they are not restricted by RBAC.
NORTHD_FILE = "/etc/ovn/ovn-northd-db-params.conf"
NORTHD_OPTIONS = {"OVN_Northbound": "--ovnnb-db", "OVN_Southbound": "--ovnsb-db"}
CERTIFICATES = "/etc/ovn/pki/central/current"


def is_default(database: str, endpoints: Sequence[Endpoint]) -> bool:
    """Return whether the endpoints are those of a task that sets no connection."""
    return [(each.scheme, each.host) for each in endpoints] == [("unix", SOCKETS.get(database))]


def member_tls(given: Tls) -> Tls:
    """Return the task's own TLS files, or the central host's if it has none."""
    files = [os.path.join(CERTIFICATES, name) for name in ("authority.pem", "cert.pem", "key.pem")]
    if given.ca_cert or not all(os.access(each, os.R_OK) for each in files):
        return given
    return Tls(files[0], files[1], files[2], given.verify_host)


def members(database: str, cluster_id: str, given: Tls) -> list[Endpoint]:
    """Return the usable endpoints of all members. They accept only the cluster of the local server, because the file may be outdated."""
    try:
        text = Path(NORTHD_FILE).read_text(encoding="utf-8", errors="replace")
        listed = re.findall(rf"{NORTHD_OPTIONS[database]}=(\S+)", text)
        endpoints = parse_endpoints([*listed[-1:], f"cid:{cluster_id}"], NORTHD_FILE)
    except (OSError, InvalidInput):
        return []
    schemes = ("tcp", "ssl") if member_tls(given).ca_cert else ("tcp",)
    return [each for each in endpoints if each.scheme in schemes]
