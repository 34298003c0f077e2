# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide from a gateway's BFD sessions which other chassis it has lost, and encode that as an item of ovn-cms-options. No I/O."""

from __future__ import annotations

import math
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import quote, unquote

from ...model.marks import LOST_CHASSIS
from ...network.gateway.demotion import reported

# The diagnostic of a session whose peer has stopped sending (RFC 5880). A session that has never been up has none.
EXPIRED = "Control Detection Time Expired"
# In milliseconds: the default of bfd:min_rx, which is also the shortest interval of a session that is down.
SLOW_INTERVAL = 1000
# The defaults of the settings that ovn_gateway_detection_time changes.
BFD_DEFAULTS = {"min_rx": SLOW_INTERVAL, "min_tx": 100, "mult": 3}
MARGIN = 1.1
# The additional seconds for the first contact with a chassis, which may be booting or joining.
FIRST_CONTACT = 30


@dataclass(frozen=True)
class Peers:
    """The chassis that seem lost, and the seconds for which one has to stay so.

    If the gateway itself loses or regains its connection, its sessions change one after the other, within one BFD interval.
    """

    silent: frozenset[str] = frozenset()
    delay: float = 0
    # The chassis that have not answered since Open vSwitch started on the gateway, as after a power cut.
    unseen: frozenset[str] = frozenset()
    # The number of chassis with a session, whether any session is up, and whether any has expired.
    count: int = 0
    reachable: bool = False
    has_expired: bool = False
    # The seconds after which BFD notices a crash.
    detection_time: float = 0


def read_peers(ports: Iterable[Any]) -> Peers:
    """Evaluate the Port rows of a gateway. One that reaches no chassis at all is isolated, and accuses none."""
    sessions = defaultdict(list)
    settings = BFD_DEFAULTS
    for port in ports:
        if name := port.external_ids.get("ovn-chassis-id", "").rpartition("@")[0]:
            for interface in (each for each in port.interfaces if each.bfd.get("enable") == "true"):
                sessions[name].append(interface.bfd_status)
                # OVN configures all sessions alike.
                settings = BFD_DEFAULTS | {key: int(value) for key, value in interface.bfd.items() if value.isdecimal()}
    interval = max(settings["min_rx"], settings["min_tx"])
    down = frozenset(name for name, states in sessions.items() if all(each.get("state") == "down" for each in states))
    silent = frozenset(name for name in down if any(each.get("diagnostic") == EXPIRED for each in sessions[name]))
    reachable = any(each.get("state") == "up" for states in sessions.values() for each in states)
    peers = Peers(count=len(sessions), reachable=reachable, has_expired=bool(silent), detection_time=settings["mult"] * interval / 1000)
    return replace(peers, silent=silent, delay=MARGIN * max(interval, SLOW_INTERVAL) / 1000, unseen=down - silent) if reachable else peers


class LostPeers:
    """Delays the report of each silent chassis."""

    def __init__(self, already_reported: Collection[str]) -> None:
        self._due = dict.fromkeys(already_reported, -math.inf)

    def update(self, peers: Peers, now: float) -> frozenset[str]:
        """Return the chassis to report."""
        delays = {**dict.fromkeys(peers.unseen, peers.delay + FIRST_CONTACT), **dict.fromkeys(peers.silent, peers.delay)}
        self._due = {name: min(self._due.get(name, math.inf), now + delay) for name, delay in delays.items()}
        return frozenset(name for name, due in self._due.items() if due <= now)

    def deadline(self, now: float) -> float:
        """Return the time at which the report grows if the sessions stay as they are."""
        return min((due for due in self._due.values() if due > now), default=math.inf)


def lost_chassis(settings: Mapping[str, str]) -> frozenset[str]:
    """Return the chassis that are reported in Open_vSwitch:external_ids or Chassis:other_config."""
    return frozenset(map(unquote, reported(settings, LOST_CHASSIS)))


def encoded(chassis: Iterable[str]) -> list[str]:
    """Return the names without the separators of ovn-cms-options, which a system ID may contain."""
    return [quote(name, safe="") for name in chassis]
