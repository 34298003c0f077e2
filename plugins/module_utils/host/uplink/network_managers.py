# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect NetworkManager or systemd-networkd (netplan) settings that would reconfigure an uplink interface."""

from __future__ import annotations

import re
from contextlib import suppress
from pathlib import Path

from ...system.commands import command_output
from ..links.links import Link

RUN = Path("/run")
NETWORKD_DIRECTORIES = ("/usr/lib/systemd/network", "/run/systemd/network", "/etc/systemd/network")
NM_DEVICE_STATE_UNMANAGED = "10"
OFF = ("no", "false", "off", "0", "none")
EFFECT = "That service can assign addresses to the interface or reset its MTU and IPv6 settings, for example after a reboot."


def manager_warnings(link: Link, mtu: int | None) -> list[str]:
    """Return a warning for each network manager that would assign an address to the interface or set an MTU other than `mtu`."""
    return _network_manager(link, mtu) + _networkd(link, mtu)


def _network_manager(link: Link, mtu: int | None) -> list[str]:
    if not (RUN / "NetworkManager").is_dir():
        return []
    device = command_output("nmcli", "--get-values", "GENERAL.STATE,GENERAL.CON-PATH", "device", "show", link.name).splitlines()
    if not device or device[0].partition(" ")[0] == NM_DEVICE_STATE_UNMANAGED:
        return []
    if any(device[1:]):
        fields = "ipv4.method,ipv6.method,802-3-ethernet.mtu"
        profile = command_output("nmcli", "--get-values", fields, "connection", "show", "apath", device[1]).split()
        if profile[:2] == ["disabled", "disabled"] and (mtu is None or set(profile[2:]) <= {"auto", str(mtu)}):
            return []
    return [
        f"parent: NetworkManager manages the uplink interface {link.name}. {EFFECT} Add interface-name:{link.name} to unmanaged-devices in "
        "the [keyfile] section of NetworkManager.conf, or activate a profile with ipv4.method and ipv6.method disabled and the uplink's MTU."
    ]


def _networkd(link: Link, mtu: int | None) -> list[str]:
    state = _settings(RUN / "systemd/netif/links" / str(link.index))
    if not state.get("NETWORK_FILE") or state.get("ADMIN_STATE") == "unmanaged":
        return []
    file = Path(state["NETWORK_FILE"])
    drop_ins = {path.name: path for directory in NETWORKD_DIRECTORIES for path in Path(directory, f"{file.name}.d").glob("*.conf")}
    settings = {"LinkLocalAddressing": "ipv6", **_settings(file, *(drop_ins[name] for name in sorted(drop_ins)))}
    conflicts = [key for key in ("DHCP", "Address", "LinkLocalAddressing") if (settings.get(key) or "no").lower() not in OFF]
    if mtu and settings.get("MTUBytes", str(mtu)) != str(mtu):
        conflicts.append("MTUBytes")
    if not conflicts:
        return []
    found = ", ".join(f"{key}={settings[key]}" for key in conflicts)
    return [
        f"parent: systemd-networkd configures the uplink interface {link.name} with {found} ({file}). {EFFECT} Set DHCP=no and "
        "LinkLocalAddressing=no (netplan: dhcp4: false, dhcp6: false, link-local: []), remove static addresses, and use the uplink's MTU."
    ]


def _settings(*files: Path) -> dict[str, str]:
    """Return the last value of each KEY=VALUE line, skipping files that cannot be read."""
    settings: dict[str, str] = {}
    for file in files:
        with suppress(OSError):
            lines = re.findall(r"^[ \t]*(\w+)[ \t]*=(.*)$", file.read_text(encoding="utf-8", errors="replace"), re.MULTILINE)
            settings.update((key, value.strip()) for key, value in lines)
    return settings
