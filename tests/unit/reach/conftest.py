# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Networks with a real ovn-northd, and a real ovn-trace that follows packets through them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import networks, reachability

from ...support.northd import Northd
from ...support.servers import Server

UPLINK = {
    "name": "UPLINK",
    "ipv4_gateway": "198.18.1.1/24",
    "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.109"],
    "ipv4_routes": ["203.0.113.0/24"],
}
SITE = {
    "uplinks": [UPLINK],
    "networks": [
        {"name": "front", "network": "UPLINK", "ipv4_address": "10.10.1.1/24", "ipv4_nat": True, "ipv6_address": "fd42:1::1/64"},
        {"name": "back", "network": "UPLINK", "ipv4_address": "10.10.2.1/24", "ipv4_nat": True, "ipv6_address": "none"},
        {"name": "apart", "network": "UPLINK", "ipv4_address": "10.10.3.1/24", "ipv4_nat": True, "ipv6_address": "none"},
        {"name": "empty", "network": "none", "ipv4_address": "10.10.4.1/24"},
    ],
    "network_acls": [
        {"name": "web", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "443"}], "egress": [{"action": "allow"}]},
        {
            "name": "db",
            "ingress": [
                {"action": "drop", "source": "10.10.1.30", "protocol": "tcp"},
                {"action": "allow", "source": "10.10.1.0/24", "protocol": "tcp", "destination_port": "5432"},
            ],
        },
    ],
    "network_peers": [{"network": "front", "target_network": "back"}],
    "network_nics": [
        {"network": "front", "instance": "c1", "ipv4_address": "10.10.1.10"},
        {"network": "front", "instance": "www", "ipv4_address": "10.10.1.20", "security_acls": ["web"]},
        {"network": "front", "instance": "c3", "ipv4_address": "10.10.1.30"},
        {"network": "back", "instance": "db1", "ipv4_address": "10.10.2.10", "security_acls": ["db"]},
        {"network": "apart", "instance": "lonely", "ipv4_address": "10.10.3.10"},
    ],
    "network_forwards": [
        {
            "network": "front",
            "listen_address": "203.0.113.5",
            "ports": [
                {"protocol": "tcp", "listen_port": "80", "target_address": "10.10.1.20", "target_port": "443"},
                {"protocol": "tcp", "listen_port": "81", "target_address": "10.10.1.20", "target_port": "81"},
            ],
        }
    ],
    "network_load_balancers": [
        {
            "network": "front",
            "listen_address": "203.0.113.6",
            "backends": [
                {"name": "one", "target_address": "10.10.1.10", "target_port": "443"},
                {"name": "two", "target_address": "10.10.1.20", "target_port": "443"},
            ],
            "ports": [{"protocol": "tcp", "listen_port": "443", "target_backend": ["one", "two"]}],
        }
    ],
}


def params(arguments: dict, **options) -> dict:
    return {**{name: spec.get("default") for name, spec in arguments.items()}, "timeout": 10, "wait_timeout": 20, **options}


@dataclass(frozen=True)
class Site:
    """The databases of the site above, and tasks that use them. There are no hosts, so ports are assumed to be up."""

    northbound: Server
    southbound: Server

    def networks(self, check: bool = False, **options) -> dict:
        return networks.run_networks(self._params(networks.ARGUMENTS, options), check)

    def expect(self, *expectations: dict, **options) -> dict:
        """Evaluate expectations whose sources and targets are comma-separated strings."""
        entries = [{"reachable": True, **each, "from": each["from"].split(","), "to": each["to"].split(",")} for each in expectations]
        params = self._params(reachability.ARGUMENTS, {"ignore_down": True, **options, "expectations": entries})
        return reachability.run_reachability(params, False)

    def dump(self) -> list[list[dict]]:
        session = self.northbound.session()
        tables = sorted(session.schema.tables.keys() - {"NB_Global"})
        return [
            sorted(rows, key=lambda row: row["_uuid"])
            for rows in session.read([op.select(table, [], ["_uuid", *session.schema[table].columns]) for table in tables])
        ]

    def _params(self, arguments: dict, options: dict) -> dict:
        connections = {"nb_connection": [self.northbound.endpoint], "sb_connection": [self.southbound.endpoint]}
        defaults = {name: spec.get("default") for name, spec in arguments.items()}
        return {**defaults, "timeout": 10, "wait_timeout": 20, **connections, **options}


@pytest.fixture
def site(northbound, schema_root, short_path) -> Iterator[Site]:
    northd = Northd(northbound, short_path, schema_root)
    made = Site(northbound, northd.southbound)
    made.networks(wait="sb", **SITE)
    yield made
    northd.stop()
