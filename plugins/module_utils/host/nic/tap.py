# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A NIC of a virtual machine: a TAP that is there before the machine starts, and that its emulator opens by name."""

from __future__ import annotations

from ...errors import Fault, sure
from ..links.actions import AddTap, SetLink, Step
from .links import Case, Kind, brought_up, made_host_end, repaired_host_end, taken
from .spec import Nic
from .state import State


def _differs(nic: Nic, state: State) -> list[str]:
    """The options in which a link is not the wanted TAP; an owner that is not named may be any."""
    if not sure(state.host).is_tap:
        return ["type"]
    tun = dict(sure(state.host).tun)
    differs = ["multi_queue"] if bool(tun.get("multi_queue")) != nic.multi_queue else []
    owners = {"user": tun.get("owner"), "group": tun.get("group")}
    return differs + [option for option, now in owners.items() if getattr(nic, option) not in (None, now)]


def tap_steps(case: Case) -> list[Step] | Fault:
    """What makes the TAP, or repairs it. What it is made with cannot be changed."""
    if case.state.host and not case.state.ours:
        return taken(case)
    return repaired_host_end(case) if case.state.host else _made(case)


def _at_boot(case: Case) -> tuple:
    """An owner that is not named stays the one that the link has."""
    nic, now = case.nic, dict(case.state.host.tun) if case.state.host else {}
    user, group = (now.get(key) if wanted is None else wanted for key, wanted in (("owner", nic.user), ("group", nic.group)))
    mark = SetLink(nic.name, alias=case.mark, queue_length=case.queue_length)
    return ((AddTap(nic.name, nic.multi_queue, user, group), mark), *brought_up(case))


TAPS = Kind(_differs, tap_steps, _at_boot)


def _made(case: Case) -> list[Step]:
    nic = case.nic
    told = {"type": "tap", "multi_queue": nic.multi_queue, "user": nic.user, "group": nic.group}
    tap = AddTap(nic.name, nic.multi_queue, nic.user, nic.group)
    return made_host_end(case, tap, {key: value for key, value in told.items() if value is not None})
