# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Name the instances and services that depend on a host. No I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.pool_names import pool_of


@dataclass(frozen=True)
class Workloads:
    """The instances of a site and the services in front of them. Hosts have their inventory names."""

    # Each has a `network`, `instance`, `name` and `host`.
    nics: Sequence[Mapping[str, Any]] = field(default_factory=list)
    # As in listen_addresses of networks_info. Each has an `address`, `type`, `network`, `host` and `targets`.
    services: Sequence[Mapping[str, Any]] = field(default_factory=list)

    def losses(self, host: str) -> Iterator[str]:
        """Yield a sentence for each kind of thing that the site loses with a host."""
        nics = [each for each in self.nics if each["host"] == host]
        lost = {(each["network"], each["instance"]) for each in nics}
        affected: dict[str, list[str]] = {"load_balancer": [], "forward": []}
        for each in self.services:
            count = sum((each["network"], target) in lost for target in each["targets"])
            if count and each["host"] != host:
                affected[each["type"]].append(f"{each['address']} ({count} of {len(each['targets'])})")
        kinds = {
            "Instances on it": sorted(set(map(_label, nics))),
            "Load balancers with backends on it": affected["load_balancer"],
            "Forwards with targets on it": affected["forward"],
            "Ports published on it": [f"{each['address']} (network {each['network']})" for each in self.services if each["host"] == host],
        }
        yield from (f"{title}: {first_few(names)}." for title, names in kinds.items() if names)


def _label(nic: Mapping[str, Any]) -> str:
    pool = pool_of(f"{nic['instance']} {nic['name']}")
    return f"the containers of pool {pool}" if pool else str(nic["instance"])
