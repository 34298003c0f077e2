# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Enable IP forwarding while a managed bridge needs it, and restore the original kernel settings afterwards.

All bridges share one record. For each IP version, it has the `uplinks` that need forwarding, the `original` values of the settings that
enabling it changed, and the other Linux `bridges` that the host had at that time.
"""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..links.actions import SetSysctl, Step
from ..links.config_files import HEADER, etc, file_steps, read_record, record_steps
from ..links.links import SYSCTLS, Links, read_sysctl
from ..links.names import MARK, read_nic_alias
from ..links.programs import Run

# Settings are named INTERFACE/KEY. This one overwrites the key forwarding of every interface, and for IPv4 also all/accept_redirects.
SWITCH = "all/forwarding"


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
            link.name for link in self.links.all()
            if link.kind == "bridge" and not (link.alias or "").startswith(MARK)
            and any((":" in each) == (self.family == "ipv6") for each in addresses.get(link.index, ()))
        )

    def snapshot(self) -> dict[str, str]:
        """Return the current values of the settings that enabling forwarding changes, if it is disabled."""
        if self.get(SWITCH) != "0":
            return {}
        links = self.links.all()
        settings = [SWITCH, *(f"{name}/forwarding" for name in ("default", *(link.name for link in links)) if self.get(f"{name}/forwarding") == "1")]
        if self.family == "ipv4":
            settings.append("all/accept_redirects")
        else:
            settings += [
                f"{link.name}/accept_ra" for link in links
                if not link.is_loopback and (link.up or link.kind is None)
                and [self.get(f"{link.name}/{key}") for key in ("accept_ra", "forwarding", "disable_ipv6")] == ["1", "0", "0"]
            ]
        return {setting: self.get(setting) or "0" for setting in settings}

    def silent_interfaces(self) -> Iterator[str]:
        """Yield the interfaces on which the uplink and nic modules keep forwarding disabled."""
        for link in self.links.all():
            silent = read_nic_alias(link.alias) if self.family == "ipv4" else self.get(f"{link.name}/disable_ipv6") == "1"
            if silent and self.get(f"{link.name}/forwarding") == "0":
                yield link.name


def forwarding_steps(links: Links, uplink: str, versions: Collection[int]) -> tuple[list[Step], list[str]]:
    """Return the steps and warnings for an uplink that needs forwarding for these IP versions and no others."""
    path = etc("overlay-ovn", "bridges", "forwarding.json")
    record = read_record(path)
    enabling: list[Step] = []
    restoring: list[Step] = []
    warnings = []
    for version in (4, 6):
        kernel = Kernel(links, f"ipv{version}")
        if version in versions:
            entry = record.setdefault(kernel.family, {"uplinks": [], "original": {}, "bridges": kernel.other_bridges()})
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
    return [*restoring, *record_steps(path, record), *file_steps(_sysctl_file(), _persistent(record), own_directory=False), *enabling], warnings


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
    lines = [f"net/{family}/conf/{key} = {value}" for family in sorted(record) for key, value in _enabled(record[family]["original"]).items()]
    return "\n".join([HEADER, *lines]) if lines else ""


def boot_actions(versions: Collection[int]) -> Iterator[Run]:
    """Yield the actions that repeat the settings after the network has started, because ifupdown or a later sysctl file can reset them."""
    if 6 in versions:
        yield Run(("sysctl", "--ignore", "--pattern", "accept_ra", f"--load={_sysctl_file()}"))
    for version in versions:
        path = shlex.quote(f"{SYSCTLS}/net/ipv{version}/conf/{SWITCH}")
        yield Run(("sh", "-c", f"grep -q 1 {path} || echo 1 > {path}"))
