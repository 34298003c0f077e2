# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""One standalone daemon or one cluster, assembled from the lxd_info results of its hosts."""

from __future__ import annotations

import hashlib
import re
from collections import Counter
from collections.abc import Iterator, Mapping

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.lxd.client import DEFAULT_PROJECT, Json

Key = tuple[str, str]


class Deployment:
    """Selects the OVN resources of a deployment. `hosts` are lxd_info results by inventory host, one of them with all resources."""

    def __init__(self, hosts: Mapping[str, Json]) -> None:
        if len({info["server"]["fingerprint"] for info in hosts.values()}) > 1:
            raise InvalidInput(
                [
                    Fault(
                        "ovn_hosts",
                        (
                            f"{', '.join(hosts)} do not belong to the same LXD or Incus cluster. "
                            "Import one cluster or standalone host at a time, with -e ovn_hosts=HOST[,HOST...]."
                        ),
                    )
                ]
            )
        self.hosts = hosts
        self.info = next(info for info in hosts.values() if "instances" in info)
        self._member_hosts = {info["server"]["name"]: host for host, info in hosts.items()}
        if missing := sorted(self.info["members"].keys() - self._member_hosts.keys()):
            raise InvalidInput(
                [
                    Fault(
                        "ovn_hosts",
                        (f"the cluster members {', '.join(missing)} were not read. Add all members to the group ovn_lxd or to ovn_hosts."),
                    )
                ]
            )
        self.product: str = self.info["server"]["product"]
        self.version = tuple(map(int, re.findall(r"\d+", self.info["server"]["version"])[:3]))
        self.networks = {key_of(each): each for each in self.info["networks"] if each["type"] == "ovn" and each["status"] == "Created"}
        used = {each["config"].get("network") for each in self.networks.values()}
        self.uplinks = [each for each in self.info["networks"] if each["project"] == DEFAULT_PROJECT and each["name"] in used]
        self.instances = [each for each in self.info["instances"] if any(self.nics(each))]

    def nics(self, owner: Json) -> Iterator[tuple[str, Json, Json]]:
        """Yield the name, configuration and network of each OVN NIC of an instance or profile."""
        for name, device in owner["nics"].items():
            if network := self.networks.get((owner["network_project"], device.get("network"))):
                yield name, device, network

    def base_name(self, network: Json) -> str:
        """Return the prefix of the names of a network's OVN rows."""
        return f"{self.product}-net{network['id']}"

    def host_of(self, instance: Json) -> str:
        return self._member_hosts[instance["location"]] if self.info["members"] else next(iter(self.hosts))

    def is_gateway(self, host: str) -> bool:
        """Return whether a host is a gateway. If no member has the role ovn-chassis, all members are."""
        selected = [self._member_hosts[member] for member, roles in self.info["members"].items() if "ovn-chassis" in roles]
        return host in (selected or self.hosts)

    def config_on(self, host: str, network: Json) -> Json:
        """Return a network's configuration with the member-specific keys of a host."""
        return next(each["config"] for each in self.hosts[host]["networks"] if each["id"] == network["id"])

    def uplink_bridge(self, host: str, uplink: Json) -> tuple[str | None, bool]:
        """Return the Open vSwitch bridge that the daemon created for an uplink, and whether a veth pair joins it to a Linux bridge."""
        bridge = f"{self.product}ovn{uplink['id']}"
        mapping = self.hosts[host]["chassis"]["mappings"].get(uplink["name"], {})
        return (bridge, f"{bridge}b" in mapping["ports"]) if mapping.get("bridge") == bridge else (None, False)


def key_of(resource: Json) -> Key:
    return resource["project"], resource["name"]


def unique_names(resources: list[Json]) -> dict[Key, str]:
    """Return a unique name for each resource. A name that several projects use gets the project as a prefix, except in the default project."""
    counts = Counter(each["name"] for each in resources)
    taken, names = set(counts), {}
    for each in resources:
        project, name = key_of(each)
        if counts[name] > 1 and project != DEFAULT_PROJECT:
            name = f"{re.sub('[^a-zA-Z0-9]+', '-', project).strip('-')}-{name}"
            while name in taken:
                name += f"-{each['id']}"
            taken.add(name)
        names[key_of(each)] = name
    return names


def interface(instance: Json, nic: str) -> dict[str, str]:
    """Return the host_name and hwaddr of a NIC. Values that a stopped instance lacks are derived from its identity."""
    digest = hashlib.sha256(f"{instance['uuid']}/{instance['id']}/{nic}".encode()).digest()
    derived = {"host_name": f"veth{digest[:4].hex()}", "hwaddr": f"00:16:3e:{digest[4:7].hex(':')}"}
    return {key: instance["nics"][nic].get(key) or instance["volatile"][nic].get(key) or value for key, value in derived.items()}
