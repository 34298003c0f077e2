# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the OVN packages of a host of the RHEL family.

The CentOS NFV SIG and Red Hat's Fast Datapath put the release into the package name, as in ovn26.03-host. RDO adds wrapper packages that
select one of those releases.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from dataclasses import asdict, dataclass, field
from typing import Any

from ..runtime import run_state

PATTERNS = ("*ovn*-central", "*ovn*-host", "openvswitch", "openvswitch[0-9]*")
# Matches those of PATTERNS that are OVN packages.
ANY_OVN = "*ovn*"
OVN = re.compile(r"((?:rdo-)?ovn[\d.]*)-(?:central|host)")
OVS = re.compile(r"(openvswitch[\d.]*)")
RDO = "rdo-ovn"
# Fixed releases keep a host that is added next year equal to the others.
DEFAULT_OVN, DEFAULT_OVS = "ovn26.03", "openvswitch3.5"
RELEASES: run_state.Key[dict[str, Any]] = run_state.Key("run/rpm-releases")


@dataclass(frozen=True)
class Releases:
    """The packages of a host that match PATTERNS. The available ones are known only if OVN is not installed."""

    installed: list[str]
    available: list[str] = field(default_factory=list)

    @classmethod
    def load(cls, host: str) -> Releases | None:
        saved = run_state.load(RELEASES.of(host))
        return cls(**saved) if saved else None

    def save(self, host: str) -> None:
        run_state.save(RELEASES.of(host), asdict(self))

    def packages(self, component: str, on_central: Collection[str]) -> list[str]:
        """Return OVN's package of the component `central` or `host`, and Open vSwitch. `on_central` are the central hosts' packages."""
        installed, available = _releases(OVN, self.installed), _releases(OVN, self.available)
        if RDO in (installed or available):
            return [f"{RDO}-{component}", *(["rdo-openvswitch"] if component == "host" else [])]
        deployed = [each for each in _releases(OVN, on_central) if each in available]
        ovn = (installed or deployed or _preferring(DEFAULT_OVN, available))[0]
        # OVN's packages do not depend on Open vSwitch, although the databases need its ovsdb-server.
        ovs = _releases(OVS, self.installed) or _preferring(DEFAULT_OVS, _releases(OVS, self.available))
        return [f"{ovn}-{component}", ovs[0]]


def _releases(pattern: re.Pattern[str], names: Iterable[str]) -> list[str]:
    """Return the matching names without their component, the newest first."""
    found = {match[1] for match in map(pattern.fullmatch, names) if match}
    return sorted(found, key=lambda name: [int(number) for number in re.findall(r"\d+", name)], reverse=True)


def _preferring(default: str, available: list[str]) -> list[str]:
    return available if available and default not in available else [default]
