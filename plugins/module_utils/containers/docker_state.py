# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Identify Docker containers through the daemon's data directory.

Docker does not tell a network driver which container it is connecting. Its API cannot be asked either: it locks a starting container, and
does not answer at all while the daemon starts containers at boot.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .records import ContainerNic

EMBEDDED_DNS = "127.0.0.11"
# A read of the endpoint store can miss an entry that Docker is moving to another page.
READ_ATTEMPTS = 3


@dataclass(frozen=True)
class Container:
    """A container as Docker last saved it."""

    directory: Path
    name: str
    hostname: str
    networks: dict[str, Any]

    def names(self, network: str) -> list[str]:
        """Return the container's name and its aliases in a network, which include the name of a Compose service."""
        return [self.name, *(self.networks.get(network, {}).get("Aliases") or ())]

    def set_resolvers(self, nics: Sequence[ContainerNic]) -> None:
        """Put the DNS settings of the container's NICs into its resolv.conf, except those that --dns and --dns-search override."""
        options = json.loads((self.directory / "hostconfig.json").read_bytes())
        servers = options.get("Dns") or [each for nic in nics for each in nic.nameservers]
        if not servers:
            return
        if len(self.networks) > len(nics):  # only Docker knows the names in its own networks
            servers = [EMBEDDED_DNS, *servers]
        domains = options.get("DnsSearch") or [each for nic in nics for each in nic.search]
        lines = [f"nameserver {each}" for each in dict.fromkeys(servers)]
        lines += [" ".join([key, *dict.fromkeys(words)]) for key, words in (("search", domains), ("options", options.get("DnsOptions"))) if words]
        # The file is bind-mounted, so it cannot be replaced. Docker preserves a modified file until the next start.
        (self.directory / "resolv.conf").write_text("\n".join(lines) + "\n", encoding="utf-8")

    def add_hostname(self, nic: ContainerNic) -> None:
        """Add the container's own name to its hosts file, as Docker does for the addresses that it knows."""
        lines = [f"{each.partition('/')[0]}\t{self.hostname}\n" for each in nic.addresses]
        with suppress(FileNotFoundError), open(self.directory / "hosts", "r+", encoding="utf-8") as file:
            existing = set(file)
            file.writelines(line for line in lines if existing and line not in existing)


def read_containers(root: Path, network_names: Mapping[str, str]) -> Iterator[Container]:
    """Yield all containers, whether they run or not. Until its first start, a container may list a network by its ID."""
    for path in root.glob("containers/*/config.v2.json"):
        with suppress(FileNotFoundError, KeyError, ValueError):
            config = json.loads(path.read_bytes())
            networks = {network_names.get(key, key): each for key, each in (config["NetworkSettings"]["Networks"] or {}).items()}
            yield Container(path.parent, config["Name"].lstrip("/"), config["Config"]["Hostname"], networks)


def container_name(root: Path, endpoint: str) -> str | None:
    """Return the container of an endpoint. Docker stores the endpoint after CreateEndpoint, as an 8-byte version and JSON after its key."""
    pattern = re.compile(re.escape(f"/{endpoint}/".encode()) + rb".{8}(\{[ -\xff]*)", re.DOTALL)
    for _attempt in range(READ_ATTEMPTS):
        for match in pattern.finditer((root / "network/files/local-kv.db").read_bytes()):
            with suppress(KeyError, ValueError):
                return json.JSONDecoder().raw_decode(match[1].decode(errors="replace"))[0]["name"]
    return None
