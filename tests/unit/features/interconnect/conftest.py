# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Two sites with real ovn-northd and ovn-ic processes, which share the interconnection databases."""

from __future__ import annotations

import importlib
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from ansible_collections.overlay.ovn.plugins.module_utils.features.interconnect.state import select
from ansible_collections.overlay.ovn.plugins.module_utils.run import perform

from ....support.northd import Northd
from ....support.servers import Server
from ....support.tasks import MODULES

UPLINK = {"name": "UPLINK", "ipv4_gateway": "198.18.1.1/24", "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.120"]}


def eventually(check: Callable[[], object]) -> None:
    deadline = time.monotonic() + 30
    while not check():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def column(server: Server, table: str, name: str = "name") -> list[Any]:
    with server.session() as session:
        return [row[name] for row in select(session, table, name)]


class Site:
    """A site with the networks web (10.N.1.0/24) and db (10.N.2.0/24). Both sites use the same network names and uplink subnet."""

    def __init__(self, number: int, folder: Path, root: Path, shared: list[Server], stack: ExitStack, source: Path | None = None) -> None:
        self.name, other = ("east", "west") if number == 1 else ("west", "east")
        self.number, self.folder = number, folder / self.name
        self.entry = {"network": "web", "target_site": other, "target_network": "web"}
        self.folder.mkdir()
        self.ic_nb, self.ic_sb = shared
        self.nb = Server(self.folder, root, "OVN_Northbound", source)
        stack.callback(self.nb.stop)
        northd = Northd(self.nb, self.folder, root)
        stack.callback(northd.stop)
        self.sb = northd.southbound
        if source:  # ovn-ic 26.03 crashes if it finds a peering before ovn-northd has filled the southbound database.
            subprocess.run(["ovn-nbctl", f"--db={self.nb.endpoint}", "--timeout=60", "--wait=sb", "sync"], check=True)
        self.daemon = stack.enter_context(
            subprocess.Popen(
                [
                    "ovn-ic",
                    f"--ovnnb-db={self.nb.endpoint}",
                    f"--ovnsb-db={self.sb.endpoint}",
                    f"--ic-nb-db={self.ic_nb.endpoint}",
                    f"--ic-sb-db={self.ic_sb.endpoint}",
                    f"--unixctl={self.folder}/ic.ctl",
                    f"--log-file={self.folder}/ic.log",
                    "-vconsole:off",
                ]
            )
        )
        stack.callback(self.daemon.kill)

    def resources(self) -> dict[str, Any]:
        return {
            "uplinks": [UPLINK],
            "network_peers": [{"network": "web", "target_network": "db"}],
            "networks": [self.network("web", 1), self.network("db", 2)],
        }

    def connections(self) -> dict[str, list[str]]:
        return {f"{name}_connection": [getattr(self, name).endpoint] for name in ("nb", "sb", "ic_nb", "ic_sb")}

    def network(self, name: str, subnet: int) -> dict[str, Any]:
        return {
            "name": name,
            "network": "UPLINK",
            "ipv4_address": f"10.{self.number}.{subnet}.1/24",
            "ipv4_nat": True,
            "ipv6_address": f"fd42:{self.number}:{subnet}::1/64",
            "ipv6_dhcp_stateful": True,
            "chassis": ["uplink-gateway"],
        }

    def run(self, module: str, check: bool = False, **options: Any) -> dict[str, Any]:
        task = importlib.import_module(f"{MODULES}.{module}").TASK
        given = {**{option: value for option, value in self.connections().items() if option in task.argument_spec}, **options}
        validated = ArgumentSpecValidator(task.argument_spec, **task.rules).validate(given)
        assert not validated.error_messages
        return perform(task, validated.validated_parameters, check)

    def peer(self, check: bool = False, **entry: Any) -> dict[str, Any]:
        return self.run("interconnect", check, site=self.name, peers=[{**self.entry, **entry}])

    def add_gateway(self, number: int, name: str = "") -> None:
        name = name or f"{self.name}{number}"
        subprocess.run(
            [
                "ovn-sbctl",
                f"--db={self.sb.endpoint}",
                "chassis-add",
                name,
                "geneve",
                f"198.18.{self.number}0.{number}",
                "--",
                "set",
                "Chassis",
                name,
                "other_config:is-interconn=true",
            ],
            check=True,
        )

    def learned(self) -> list[str]:
        with self.nb.session() as session:
            routes = select(session, "Logical_Router_Static_Route", "ip_prefix", "external_ids")
        return sorted(row["ip_prefix"] for row in routes if "ic-learned-route" in row["external_ids"])


@pytest.fixture
def sites(short_path: Path, schema_root: Path) -> Iterator[list[Site]]:
    with ExitStack() as stack:
        shared = [Server(short_path, schema_root, name) for name in ("OVN_IC_Northbound", "OVN_IC_Southbound")]
        for server in shared:
            stack.callback(server.stop)
        created = [Site(number, short_path, schema_root, shared, stack) for number in (1, 2)]
        for site in created:
            site.run("networks", **site.resources())
        yield created


@pytest.fixture
def peered(sites: list[Site]) -> list[Site]:
    for site in sites:
        site.add_gateway(1)
        site.add_gateway(2)
    for site in (*sites, sites[0]):
        site.peer()
    eventually(lambda: all(site.learned() and "remote" in column(site.sb, "Port_Binding", "type") for site in sites))
    return sites
