# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names of everything that belongs to one network, all made from its base name; as LXD's driver builds them."""

from __future__ import annotations

import re
from dataclasses import dataclass

PREFIX = "overlay-"
# The prefixes of base names: ours and those of the daemons that networks are taken over from.
MAKERS = re.compile(r"^(overlay|lxd|incus)-")
# No base name contains a colon, so a witness group cannot have the name of another network's group.
WITNESS_GROUP, WITNESS_PORT = ":witness", "-ls-int-lsp-witness"
# The endings of the localnet ports through which routers reach an uplink: on a network's own external switch, and on a shared one.
ROUTER_LOCALNETS = "-ls-ext-lsp-provider", "-ls-shared-lsp-provider"
# The beginnings of the ACL matches that allow health checks from a router's address, and the ARP replies for that address.
PROBE_MATCH, PROBE_ARP_MATCH = 'inport == "none"', "arp.op == 2 && arp.spa =="
BASE = re.compile(r"[a-zA-Z][a-zA-Z0-9_.-]*")


@dataclass(frozen=True)
class Names:
    """C(base) is the network's base name: C(overlay-NAME), or what the user gave to take over rows of another maker."""

    base: str

    @property
    def chassis_group(self) -> str:
        return self.base

    @property
    def witness_group(self) -> str:
        return self.base + WITNESS_GROUP

    @property
    def witness_port(self) -> str:
        return self.base + WITNESS_PORT

    @property
    def router(self) -> str:
        return f"{self.base}-lr"

    @property
    def external_switch(self) -> str:
        return f"{self.base}-ls-ext"

    @property
    def internal_switch(self) -> str:
        return f"{self.base}-ls-int"

    @property
    def external_router_port(self) -> str:
        return f"{self.router}-lrp-ext"

    @property
    def internal_router_port(self) -> str:
        return f"{self.router}-lrp-int"

    def peer_port(self, other: Names) -> str:
        """The router's port to the router of another network."""
        return f"{self.router}-lrp-peer-{MAKERS.sub('', other.base)}"

    def load_balancer(self, address: str) -> str:
        """What the load balancers of a listen address begin with; the protocol follows."""
        return f"{self.base}-lb-{address}"

    @property
    def external_switch_port(self) -> str:
        return f"{self.external_switch}-lsp-router"

    @property
    def provider_port(self) -> str:
        return f"{self.external_switch}-lsp-provider"

    @property
    def internal_switch_port(self) -> str:
        return f"{self.internal_switch}-lsp-router"

    @property
    def localnet_port(self) -> str:
        """The port that connects a provider network to its uplink."""
        return f"{self.internal_switch}-lsp-provider"

    def external_port(self, chassis: str, interface: str) -> str:
        """The port of an interface of a host that is joined to the network."""
        return f"{self.base}-external-{chassis}-{interface}"

    def tunnel_ports(self, tunnel: dict) -> dict[str, list[str]]:
        """Return the logical ports of a tunnel, each with its remote addresses. GRE needs one port for each remote address."""
        name, remotes = f"{self.base}-tunnel-{tunnel['name']}", list(tunnel.get("remote") or ())
        return {f"{name}-{remote}": [remote] for remote in remotes} if tunnel["protocol"] == "gre" else {name: remotes}

    def nic(self, instance: str, device: str) -> str:
        return f"{self.base}-instance-{instance}-{device}"

    @property
    def port_group(self) -> str:
        return self._lexable(self.base)

    def routes(self, version: int) -> str:
        """The address set of all that lives behind the router."""
        return f"{self._lexable(self.base)}_routes_ip{version}"

    def dhcp(self, version: int) -> str:
        return f"{self.internal_switch}-ip{version}"

    @staticmethod
    def _lexable(name: str) -> str:
        """Dashes do not lex inside a match."""
        return name.replace("-", "_")


def shared_switch_name(uplink: str) -> str:
    """Return the name of the external switch that the networks of an uplink can share."""
    return f"{PREFIX}uplink-{uplink}-ls-shared"


def base_name(name: str, given: str | None) -> str:
    """The base name of a network. Raises ValueError when rows could not be named after it."""
    base = given or PREFIX + name
    if not BASE.fullmatch(base):
        raise ValueError(
            f"{base!r} is not a valid prefix for OVN object names. "
            "Start with a letter, and use only letters, digits, hyphens, underscores and dots."
        )
    return base
