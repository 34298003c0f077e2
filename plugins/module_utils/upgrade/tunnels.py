# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Convert tunnel ports to the format of another OVN release.

ovn-controller deletes and recreates a tunnel whose ID or options differ from what it expects. That resets BFD, and changes the OpenFlow
port numbers that the preserved flows refer to. OVN 24.03 added the local address to the ID, and OVN 24.09 always sets local_ip.
"""

from __future__ import annotations

import json

from .daemons import chassis_settings, upstream_version, vsctl
from .system import run

TUNNEL_ID = "ovn-chassis-id"


def tunnel_commands(name: str, tunnel_id: str, options: dict[str, str], settings: dict[str, str], release: tuple[int, ...]) -> list[str]:
    """Return the ovs-vsctl arguments that make a release adopt a tunnel. Newer releases convert an old ID themselves."""
    address, commands = settings.get("ovn-encap-ip", ""), []
    if not address or "," in address:
        return []
    if release < (24, 3) and "%" in tunnel_id:
        commands += ["--", "set", "Port", name, f"external_ids:{TUNNEL_ID}={json.dumps(tunnel_id.rpartition('%')[0])}"]
    # IPsec tunnels, which have a remote_name, have local_ip in every release.
    wanted = release >= (24, 9) or "remote_name" in options or settings.get("ovn-set-local-ip", "").lower() == "true"
    if wanted and "local_ip" not in options:
        commands += ["--", "set", "Interface", name, f"options:local_ip={json.dumps(address)}"]
    elif not wanted and "local_ip" in options:
        commands += ["--", "remove", "Interface", name, "options", "local_ip"]
    return commands


def _maps(table: str, column: str) -> dict[str, dict[str, str]]:
    return {name: dict(value[1]) for name, value in json.loads(vsctl("--format=json", f"--columns=name,{column}", "list", table))["data"]}


def convert_tunnels() -> None:
    """Convert the tunnels of the integration bridge for the installed release. ovn-controller must be stopped."""
    release = tuple(map(int, upstream_version(run("ovn-controller", "--version")).split(".")))
    settings, ports, interfaces = chassis_settings(), _maps("Port", "external_ids"), _maps("Interface", "options")
    names = [name for name in vsctl("list-ports", settings.get("ovn-bridge", "br-int")).splitlines() if TUNNEL_ID in ports.get(name, {})]
    if commands := [word for name in names for word in tunnel_commands(name, ports[name][TUNNEL_ID], interfaces[name], settings, release)]:
        vsctl(*commands)
