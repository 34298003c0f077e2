# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Enable IP forwarding while a managed bridge needs it, and restore the original kernel settings afterwards.

All bridges share one record. For each IP version, it has the `uplinks` that need forwarding, the `original` values of the settings that
enabling it changed, and the other Linux `bridges` that the host had at that time.

Docker sets the policy of the FORWARD chain to DROP only if it finds forwarding disabled. With `after_docker` in the record, forwarding is
therefore enabled at boot by a unit that runs after Docker, instead of by the sysctl file.
"""

from __future__ import annotations

import json
import shlex
import socket
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ...system.commands import command_output
from ...system.units import UnitState, unit_state
from ..links.actions import SetSysctl, Step
from ..links.boot import Unit, unit_steps
from ..links.config_files import HEADER, etc, file_steps, read_record, record_steps
from ..links.links import SYSCTLS, Links, read_sysctl
from ..links.names import MARK, read_nic_alias
from ..links.programs import Run
from .systemd import unit_removal_steps

# Settings are named INTERFACE/KEY. This one overwrites the key forwarding of every interface, and for IPv4 also all/accept_redirects.
SWITCH = "all/forwarding"
DOCKER_UNITS, LATE_UNIT = ("docker.service", "snap.docker.dockerd.service"), "overlay-ovn-forwarding"
DOCKER_STARTS_LATE = (
    "Docker does not start at boot. When it starts after the managed bridge has enabled IP forwarding, it no longer sets the policy of the "
    "FORWARD chain to DROP. Enable docker.service, or restrict forwarding in the host's firewall."
)


@dataclass(frozen=True)
class Kernel:
    """The settings of one protocol, ipv4 or ipv6."""

    links: Links
    family: str

    def get(self, setting: str) -> str | None:
        return read_sysctl(self.family, *setting.split("/"))

    def actions(self, values: Mapping[str, str]) -> tuple[SetSysctl, ...]:
        parts = ((setting.partition("/"), value) for setting, value in values.items() if self.get(setting) is not None)
        return tuple(SetSysctl(self.family, link, key, value) for (link, _slash, key), value in parts)

    def steps(self, values: Mapping[str, str], undo: Mapping[str, str]) -> list[Step]:
        before = {setting: self.get(setting) for setting in values}
        actions = self.actions(values)
        return [Step(f"sysctl net/{self.family}/conf", before, dict(values), actions, self.actions(undo))] if actions else []

    def other_bridges(self) -> list[str]:
        """Return the Linux bridges with an address that belong to other software, such as docker0."""
        addresses = self.links.all_global_addresses()
        return sorted(
            link.name
            for link in self.links.all()
            if link.kind == "bridge"
            and not (link.alias or "").startswith(MARK)
            and any((":" in each) == (self.family == "ipv6") for each in addresses.get(link.index, ()))
        )

    def snapshot(self) -> dict[str, str]:
        """Return the current values of the settings that enabling forwarding changes, if it is disabled."""
        if self.get(SWITCH) != "0":
            return {}
        links = self.links.all()
        settings = [
            SWITCH,
            *(f"{name}/forwarding" for name in ("default", *(link.name for link in links)) if self.get(f"{name}/forwarding") == "1"),
        ]
        if self.family == "ipv4":
            settings.append("all/accept_redirects")
        else:
            settings += [
                f"{link.name}/accept_ra"
                for link in links
                if not link.is_loopback
                and (link.up or link.kind is None)
                and [self.get(f"{link.name}/{key}") for key in ("accept_ra", "forwarding", "disable_ipv6")] == ["1", "0", "0"]
            ]
        return {setting: self.get(setting) or "0" for setting in settings}

    def silent_interfaces(self) -> Iterator[str]:
        """Yield the interfaces on which the uplink and nic modules keep forwarding disabled."""
        for link in self.links.all():
            silent = read_nic_alias(link.alias) if self.family == "ipv4" else self.get(f"{link.name}/disable_ipv6") == "1"
            if silent and self.get(f"{link.name}/forwarding") == "0":
                yield link.name


def forwarding_steps(links: Links, uplink: str, versions: Collection[int]) -> tuple[list[Step], list[str], list[Run]]:
    """Return the steps, warnings and boot actions for an uplink that needs forwarding for these IP versions and no others."""
    path = _record_file()
    record = read_record(path)
    enabling: list[Step] = []
    restoring: list[Step] = []
    docker = docker_units() if versions else []
    warnings = [DOCKER_STARTS_LATE for state in docker if state.active and not state.enabled]
    for version in (4, 6):
        kernel = Kernel(links, f"ipv{version}")
        if version in versions:
            entry = record.setdefault(kernel.family, {"uplinks": [], "original": {}, "bridges": kernel.other_bridges()})
            # If Docker was installed after a bridge enabled forwarding, it has never dropped packets, and must not begin to at a reboot.
            if (entry.pop("after_docker", False) or not entry["original"]) and docker:
                entry["after_docker"] = True
            entry.update(uplinks=sorted({*entry["uplinks"], uplink}), original=entry["original"] or kernel.snapshot())
            enabling += _enable(kernel, entry["original"])
        elif uplink in (entry := record.get(kernel.family, {})).get("uplinks", ()):
            entry["uplinks"].remove(uplink)
            if entry["uplinks"] or not record.pop(kernel.family)["original"]:
                continue
            if added := sorted(set(kernel.other_bridges()) - set(entry["bridges"])):
                warnings.append(
                    f"IPv{version} forwarding stays enabled until the next reboot, because bridges that were created later may need it: "
                    f"{', '.join(added)}. To disable forwarding now, run: sysctl -w net.{kernel.family}.conf.all.forwarding=0"
                )
            else:
                restoring += kernel.steps({SWITCH: "0", **entry["original"]}, undo=_enabled(entry["original"]))
    late = [version for version in (4, 6) if record.get(f"ipv{version}", {}).get("after_docker")]
    persistence = [*_late_unit_steps(late), *file_steps(_sysctl_file(), _persistent(record), own_directory=False)]
    at_boot = list(_boot_actions([version for version in versions if version not in late]))
    return [*restoring, *record_steps(path, record), *persistence, *enabling], warnings, at_boot


def docker_units() -> list[UnitState]:
    """Return the state of each installed Docker service."""
    return [state for state in map(unit_state, DOCKER_UNITS) if state.file_state not in ("", "masked")]


def begins_to_wait_for_docker() -> bool:
    """Return whether an installed Docker would now get to start before forwarding is enabled, and so could begin to drop packets."""
    entry = read_record(_record_file()).get("ipv4", {})
    return not (entry.get("after_docker") or entry.get("original"))


def _late_unit_steps(versions: Collection[int]) -> list[Step]:
    unit = Unit(
        LATE_UNIT,
        "IP forwarding for managed OVN uplink bridges",
        tuple(_boot_actions(versions)),
        before="",
        after=" ".join(("network.target", *DOCKER_UNITS)),
    )
    return unit_steps(unit) if versions else unit_removal_steps(LATE_UNIT)


def _record_file() -> Path:
    return etc("overlay-ovn", "bridges", "forwarding.json")


def enabled_versions(uplink: str) -> list[int]:
    """Return the IP versions for which an earlier run enabled forwarding for an uplink."""
    record = read_record(_record_file())
    return [version for version in (4, 6) if uplink in record.get(f"ipv{version}", {}).get("uplinks", ())]


def former_routing(links: Links, versions: Collection[int]) -> dict[int, list[str]]:
    """Return the IP versions that the host forwards only because of managed bridges, each with the interfaces that forwarded before."""
    record = read_record(_record_file())
    found = {}
    for version in versions:
        kernel = Kernel(links, f"ipv{version}")
        if original := record.get(kernel.family, {}).get("original") or kernel.snapshot():
            enabled = [setting for setting, value in original.items() if setting.endswith("/forwarding") and value == "1"]
            # The setting of an interface does not make it forward IPv6.
            found[version] = sorted(setting.partition("/")[0] for setting in enabled) if version == 4 else []
    return found


def default_interfaces(version: int) -> list[str]:
    """Return the interface of each default route of the host, which is an empty string for a multipath route."""
    return [each.get("dev", "") for each in json.loads(command_output("ip", "-json", f"-{version}", "route", "show", "default") or "[]")]


def advertisement_warnings() -> list[str]:
    """Return a warning if the host lacks an IPv6 default route, and its main interface appeared after a bridge had enabled forwarding."""
    original = read_record(_record_file()).get("ipv6", {}).get("original")
    if not original or default_interfaces(6):
        return []
    return [
        f"{socket.gethostname()} has no IPv6 default route, and ignores router advertisements on {name} because a managed bridge enabled IPv6 "
        f"forwarding. Run 'sysctl -w net/ipv6/conf/{name}/accept_ra=2' and add that setting to /etc/sysctl.d. Use 0 if the network has no IPv6."
        for name in dict.fromkeys(default_interfaces(4))
        if f"{name}/accept_ra" not in original
        and [read_sysctl("ipv6", name, key) for key in ("accept_ra", "forwarding", "disable_ipv6")] == ["1", "1", "0"]
    ]


def _enabled(original: Mapping[str, str]) -> dict[str, str]:
    """Return the settings in the order of writing. Forwarding deletes default routes from router advertisements unless accept_ra is 2."""
    return {**{setting: "2" for setting in sorted(original) if setting.endswith("/accept_ra")}, SWITCH: "1"}


def _enable(kernel: Kernel, original: Mapping[str, str]) -> list[Step]:
    current = kernel.snapshot()
    # An interface on which router advertisements were disabled in the meantime is left alone.
    values = {setting: "2" for setting in _enabled({**original, **current}) if setting != SWITCH and kernel.get(setting) == "1"}
    undo = {**current, **dict.fromkeys(values, "1")}
    if current:
        values.update({SWITCH: "1", **{f"{name}/forwarding": "0" for name in kernel.silent_interfaces()}})
    return kernel.steps(values, undo)


def _sysctl_file() -> Path:
    return etc("sysctl.d", "99-overlay-ovn-forwarding.conf")


def _persistent(record: Mapping[str, Any]) -> str:
    lines = [
        f"net/{family}/conf/{key} = {value}"
        for family in sorted(record)
        for key, value in _enabled(record[family]["original"]).items()
        if key != SWITCH or not record[family].get("after_docker")
    ]
    return "\n".join([HEADER, *lines]) if record else ""


def _boot_actions(versions: Collection[int]) -> Iterator[Run]:
    """Yield the actions that repeat the settings after the network has started, because ifupdown or a later sysctl file can reset them."""
    if 6 in versions:
        yield Run(("sysctl", "--ignore", "--pattern", "accept_ra", f"--load={_sysctl_file()}"))
    for version in versions:
        path = shlex.quote(f"{SYSCTLS}/net/ipv{version}/conf/{SWITCH}")
        yield Run(("sh", "-c", f"grep -q 1 {path} || echo 1 > {path}"))
