# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A site with a managed bridge, and forwards that publish ports on its hosts."""

from __future__ import annotations

from typing import Any

BRIDGE = {
    "name": "br0",
    "type": "bridge",
    "managed": True,
    "ipv4_nat": False,
    "ipv4_address": "10.9.0.1/24",
    "ipv4_ovn_ranges": ["10.9.0.100-10.9.0.199"],
}
SITE = {
    "uplinks": [BRIDGE],
    "networks": [
        {
            "name": f"net{n}",
            "network": "br0",
            "ipv4_address": f"10.9.{n}.1/24",
            "ipv4_nat": True,
            "ipv6_address": "none",
            "chassis": ["h1", "h2"],
        }
        for n in (1, 2)
    ],
    "network_nics": [{"network": f"net{n}", "instance": "www1"} for n in (1, 2)],
}


def forward(port: str = "80", target_port: str = "8080", **options: Any) -> dict[str, Any]:
    return {
        "network": "net1",
        "host": "h1",
        "listen_address": "198.18.0.11",
        "ports": [{"protocol": "tcp", "listen_port": [port], "target_instance": "www1", "target_port": [target_port]}],
        **options,
    }


def balancer(port: str = "80", **options: Any) -> dict[str, Any]:
    return {
        "network": "net1",
        "host": "h1",
        "listen_address": "198.18.0.11",
        "pools": [{"name": "web", "target_port": 8081, "instances": [{"name": "www1"}]}],
        "ports": [{"protocol": "tcp", "listen_port": [port], "target_pool": "web"}],
        **options,
    }
