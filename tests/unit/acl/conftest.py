# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""ACLs and address sets in a database, beside the networks and NICs that use them."""

from __future__ import annotations

from dataclasses import dataclass

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.network.dns_replies import OWN_ANSWER
from ansible_collections.overlay.ovn.plugins.module_utils.network.network.error_meter import UNADDRESSED_ERRORS
from ansible_collections.overlay.ovn.plugins.module_utils.network.nic.dns_bypass import is_dns_bypass_row
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.tasks import network_acl, network_address_set, networks

UPLINK = {"name": "UPLINK", "ipv4_gateway": "198.18.1.1/24", "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.109"]}
ALLOW = {"action": "allow"}
PLACES = {**ALLOW, "source": ["@internal"]}
FROM_ROUTER = 'inport == "overlay-net1-ls-int-lsp-router"'
TABLES = ("ACL", "Port_Group", "Address_Set", "Logical_Switch_Port")


def internal(*instances: str, of: str = "net1") -> str:
    """Return the match of the source @internal in a network with these instances."""
    ports = ", ".join(f'"overlay-{of}-instance-{instance}-eth0"' for instance in instances)
    direct = f" || (!eth.src[40] && inport == {{{ports}}})" if ports else ""
    return f"(ip4.src == $overlay_{of}_routes_ip4 || ip6.src == $overlay_{of}_routes_ip6){direct}"


def routed_from(group: str) -> str:
    """Return the match for packets that the router of net1 forwards from the addresses of a member group."""
    return " || ".join(f"({FROM_ROUTER} && ip{version}.src == {{${group}_ip{version}}})" for version in (4, 6))


def network(name: str = "net1", number: int = 1, **options) -> dict:
    return {"name": name, "network": "UPLINK", "ipv4_address": f"10.10.{number}.1/24", "ipv6_address": "none", "ipv4_nat": True, **options}


def nic(instance: str, number: int, of: str = "net1", **options) -> dict:
    return {"network": of, "instance": instance, "ipv4_address": f"10.10.{of[3:]}.{number}", **options}


@dataclass
class Site:
    """One database and the tasks that write it."""

    server: object

    def document(self, check: bool = False, **entries) -> dict:
        given = {"uplinks": [UPLINK], **entries} if "networks" in entries else entries
        return networks.run_networks(self._params(networks.ARGUMENTS, given), check)

    def acl(self, name: str = "web", check: bool = False, **options) -> dict:
        return network_acl.run_network_acl(self._params(network_acl.ARGUMENTS, {"name": name, **options}), check)

    def address_set(self, name: str = "office", check: bool = False, **options) -> dict:
        return network_address_set.run_network_address_set(self._params(network_address_set.ARGUMENTS, {"name": name, **options}), check)

    def rows(self, table: str) -> list[dict]:
        session = self.server.session()
        return session.read([op.select(table, [], ["_uuid", *session.schema[table].columns])])[0]

    def meters(self) -> list[dict]:
        """Return the QoS rows that a network has because of its NICs."""
        return [row for row in self.rows("QoS") if not row["match"].startswith((UNADDRESSED_ERRORS, OWN_ANSWER))]

    def dump(self) -> dict[str, list[dict]]:
        return {table: sorted(self.rows(table), key=lambda row: row["_uuid"]) for table in TABLES}

    def group(self, name: str) -> dict:
        """A port group by the names of its ports and the matches of its rules; rules that are kept keep their UUIDs."""
        found = next(row for row in self.rows("Port_Group") if row["name"] == name)
        names = {row["_uuid"]: row["name"] for row in self.rows("Logical_Switch_Port")}
        matches = {row["_uuid"]: row["match"] for row in self.rows("ACL")}
        return {"ports": {names[uuid] for uuid in found["ports"]}, "rules": {matches[uuid] for uuid in found["acls"]}}

    def groups(self) -> set[str]:
        """Return the names of the port groups that every release of OVN gets."""
        return {row["name"] for row in self.rows("Port_Group") if not is_dns_bypass_row(row["name"])}

    def write(self, *operations: dict) -> None:
        """What somebody else does to the database."""
        self.server.session().commit(list(operations))

    def _params(self, arguments: dict, options: dict) -> dict:
        assert options.keys() <= arguments.keys()
        defaults = {name: spec.get("default") for name, spec in arguments.items()}
        return {**defaults, "nb_connection": [self.server.endpoint], "timeout": 10, "wait_timeout": 5, **options}


@pytest.fixture
def site(northbound) -> Site:
    return Site(northbound)
