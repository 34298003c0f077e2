# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A client for the REST API that LXD and Incus serve on a Unix socket."""

from __future__ import annotations

import json
import os
import re
from dataclasses import dataclass
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException
from socket import AF_UNIX, socket
from typing import Any
from urllib.parse import quote, urlencode

from ...errors import Fault, InvalidInput, Refused, Unreachable

SOCKETS = ("/var/lib/incus/unix.socket", "/run/incus/unix.socket", "/var/snap/lxd/common/lxd/unix.socket", "/var/lib/lxd/unix.socket")
DEFAULT_PROJECT = "default"
Json = dict[str, Any]


class NotFound(Refused):
    """The daemon has no such resource, or this release has no such API endpoint."""


def find_socket(given: str | None) -> str:
    """Return the daemon's socket. Raise InvalidInput unless exactly one exists."""
    found = existing_sockets(given)
    if len(found) == 1:
        return found[0]
    problem = (
        f"this host has several LXD or Incus daemons: {', '.join(found)}. Select one"
        if found
        else f"no LXD or Incus socket exists at {given or ', '.join(SOCKETS)}. Install and start LXD or Incus, or give its socket"
    )
    raise InvalidInput([Fault("socket", f"{problem} with this option (ovn_lxd_socket in playbooks).")])


def existing_sockets(given: str | None) -> list[str]:
    """Return the given socket, or else the well-known sockets, as far as they exist."""
    return sorted({os.path.realpath(path) for path in ([given] if given else SOCKETS) if os.path.exists(path)})


@dataclass(frozen=True)
class Client:
    """Sends synchronous requests to one daemon."""

    path: str
    timeout: float

    def request(self, method: str, url: str, body: Json | None = None) -> Any:
        """Return the metadata of the daemon's response."""
        return self._exchange(method, url, body, {})[0]

    def _exchange(self, method: str, url: str, body: Json | None, headers: dict[str, str]) -> tuple[Any, str]:
        """Return the metadata and the ETag of the daemon's response."""
        connection = HTTPConnection("localhost")
        try:
            connection.sock = socket(AF_UNIX)
            connection.sock.settimeout(self.timeout)
            connection.sock.connect(self.path)
            connection.request(method, url, None if body is None else json.dumps(body), {"Content-Type": "application/json", **headers})
            response = connection.getresponse()
            reply = json.loads(response.read())
        except (OSError, HTTPException, ValueError) as exc:
            raise Unreachable(
                f"LXD or Incus did not answer {method} {url} on {self.path}: {exc}. Check that the daemon is running."
            ) from exc
        finally:
            connection.close()
        if response.status >= HTTPStatus.BAD_REQUEST:
            error = NotFound if response.status == HTTPStatus.NOT_FOUND else Refused
            raise error(f"LXD or Incus rejected {method} {url}: {reply.get('error')}.")
        return reply.get("metadata"), response.getheader("ETag", "")

    def get(self, *path: str, **query: str) -> Any:
        """Return the resource with these path components below /1.0."""
        return self.request("GET", "/".join(["/1.0", *(quote(part, safe="") for part in path)]) + (f"?{urlencode(query)}" if query else ""))

    def items(self, *path: str, project: str = DEFAULT_PROJECT) -> list[Json]:
        """Return the resources in a collection, or none if this release of the daemon lacks the collection."""
        try:
            return self.get(*path, project=project, recursion="1") or []
        except NotFound:
            return []

    def select(self, query: str) -> list[list[Any]]:
        """Return the rows of a SELECT statement on the global database, like the commands `lxd sql` and `incus admin sql`."""
        batch = self.request("POST", "/internal/sql", {"database": "global", "query": query})
        return (batch.get("Results") or batch["results"])[0]["rows"] or []

    def stored_config(self, *keys: str) -> dict[str, str]:
        """Return cluster-wide server keys from the database. After a failed update, GET /1.0 still shows the rejected values."""
        stored = dict(self.select(f"SELECT key, value FROM config WHERE key IN ({', '.join(map(sql_string, keys))})"))
        return {key: stored.get(key) or "" for key in keys}

    def update_config(self, changes: dict[str, str]) -> None:
        """Change server keys, and keep all others even if the update fails. An empty value unsets a key.

        PATCH is unsafe: LXD 5 and Incus before 6.0.6 and 6.18 revert a failed update by resetting every key that the request omits.
        """
        server, etag = self._exchange("GET", "/1.0", None, {})
        self._exchange("PUT", "/1.0", {"config": server["config"] | changes}, {"If-Match": etag})

    def store_config(self, key: str, value: str) -> None:
        """Write a cluster-wide server key to the database. The daemon loads it with the next update, without acting on the change."""
        query = (
            f"INSERT OR REPLACE INTO config (key, value) VALUES ({sql_string(key)}, {sql_string(value)})"
            if value
            else f"DELETE FROM config WHERE key = {sql_string(key)}"
        )
        self.request("POST", "/internal/sql", {"database": "global", "query": query})


def sql_string(text: str) -> str:
    """Return an SQL string. The daemon splits its input at every semicolon, even inside quotes, so unusual text is hex-encoded."""
    return f"'{text}'" if re.fullmatch(r"[\w.:/ -]*", text) else f"CAST(X'{text.encode().hex()}' AS TEXT)"


def feature_project(project: Json, feature: str) -> str:
    """Return the project that stores a project's networks, zones or profiles: the project itself or the default project."""
    return project["name"] if project["config"].get(f"features.{feature}", "").lower() in ("true", "1", "yes", "on") else DEFAULT_PROJECT


def identity(server: Json) -> Json:
    """Return what identifies a daemon, given its /1.0 resource. All members of a cluster have the same fingerprint."""
    environment = server["environment"]
    return {
        "product": environment["server"],
        "version": environment["server_version"],
        "name": environment["server_name"],
        "clustered": environment["server_clustered"],
        "fingerprint": environment["certificate_fingerprint"],
    }
