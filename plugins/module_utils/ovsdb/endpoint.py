# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where a database listens: C(unix:PATH), C(tcp:HOST:PORT) or C(ssl:HOST:PORT) (ovsdb(7), Active Database Connections)."""

from __future__ import annotations

import re
from dataclasses import dataclass, replace

from ..errors import Fault, InvalidInput

PORT = re.compile(r"[0-9]{1,5}")
BLANK = re.compile(r"\s")
CLUSTER_ID = re.compile(r"cid:[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}")
# As in OVS, a comma belongs to a socket path unless another item follows it.
ITEM = re.compile(r"\s*unix:[^,]*(?:,[^,:\s][^,:]*(?=,|$))*|[^,]+")


@dataclass(frozen=True)
class Endpoint:
    """One address of a database server."""

    scheme: str
    host: str
    port: int = 0
    # The RAFT cluster that the server must belong to, if the endpoint list has a cid: item.
    cluster_id: str = ""

    def __str__(self) -> str:
        if self.scheme == "unix":
            return f"unix:{self.host}"
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"{self.scheme}:{host}:{self.port}"


@dataclass(frozen=True)
class Tls:
    """The files that open an ssl: endpoint. Without C(ca_cert) no ssl: endpoint is trusted.

    Without C(verify_host) any certificate of that authority will do, as it does for OVN's own tools.
    """

    ca_cert: str | None = None
    certificate: str | None = None
    private_key: str | None = None
    verify_host: bool = True


def parse_endpoint(text: str, path: str) -> Endpoint:
    """Read one endpoint. Raises InvalidInput that names the option (C(path)) it came from."""
    scheme, _colon, rest = text.strip().partition(":")
    if scheme == "unix" and rest:
        return Endpoint("unix", rest)
    host, _colon, port = rest.rpartition(":")
    host = host.removeprefix("[").removesuffix("]")
    if scheme in ("tcp", "ssl") and _is_host(host) and PORT.fullmatch(port) and 0 < int(port) < 65536:
        return Endpoint(scheme, host, int(port))
    raise InvalidInput([Fault(path, f"{text!r} is not an endpoint. Use unix:PATH, tcp:HOST:PORT or ssl:HOST:PORT.")])


def _is_host(text: str) -> bool:
    """Whether it can be an address or a name at all: DNS has no empty labels and none beyond 63 characters."""
    try:
        return bool(text.encode("idna")) and not BLANK.search(text)
    except UnicodeError:
        return False


def parse_endpoints(texts: list[str], path: str) -> list[Endpoint]:
    """Read a list of endpoints; each item may itself be a comma-separated list, as OVN_NB_DB holds one."""
    items = [item.strip() for text in texts for item in ITEM.findall(text) if item.strip()]
    clusters = sorted({item.lower() for item in items if item.startswith("cid:")})
    if len(clusters) > 1 or not all(map(CLUSTER_ID.fullmatch, clusters)):
        raise InvalidInput([Fault(path, f"{','.join(clusters)!r} is not a valid cluster ID. Use one cid:UUID item with the full UUID.")])
    cluster_id = clusters[0].removeprefix("cid:") if clusters else ""
    endpoints = [replace(parse_endpoint(item, path), cluster_id=cluster_id) for item in items if not item.startswith("cid:")]
    if not endpoints:
        raise InvalidInput([Fault(path, "no endpoint given. Set at least one, for example tcp:HOST:6641.")])
    return endpoints
