# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A NIC of a virtual machine: a TAP that is there before the machine starts, and that its emulator opens by name."""

from __future__ import annotations

from ...errors import Fault, sure
from ..links.actions import AddTap, SetLink, Step
from .links import LinkType, NicContext, brought_up, made_host_end, repaired_host_end, taken
from .spec import Nic
from .state import State, View


def _differs(nic: Nic, state: State) -> list[str]:
    """The options in which a link is not the wanted TAP; an owner that is not named may be any."""
    if not sure(state.host).is_tap:
        return ["type"]
    tun = dict(sure(state.host).tun)
    differs = ["multi_queue"] if bool(tun.get("multi_queue")) != nic.multi_queue else []
    owners = {"user": tun.get("owner"), "group": tun.get("group")}
    return differs + [option for option, now in owners.items() if getattr(nic, option) not in (None, now)]


def tap_steps(context: NicContext) -> list[Step] | Fault:
    """What makes the TAP, or repairs it. What it is made with cannot be changed."""
    if context.state.host and not context.state.ours:
        return taken(context)
    return repaired_host_end(context) if context.state.host else _made(context)


def _at_boot(context: NicContext) -> tuple:
    """An owner that is not named stays the one that the link has."""
    nic, now = context.nic, dict(context.state.host.tun) if context.state.host else {}
    user, group = (now.get(key) if wanted is None else wanted for key, wanted in (("owner", nic.user), ("group", nic.group)))
    mark = SetLink(nic.name, alias=context.mark, queue_length=context.queue_length)
    return ((AddTap(nic.name, nic.multi_queue, user, group), mark), *brought_up(context))


TAPS = LinkType(_differs, tap_steps, _at_boot)


def _made(context: NicContext) -> list[Step]:
    nic = context.nic
    told = {"type": "tap", "multi_queue": nic.multi_queue, "user": nic.user, "group": nic.group}
    tap = AddTap(nic.name, nic.multi_queue, nic.user, nic.group)
    return made_host_end(context, tap, {key: value for key, value in told.items() if value is not None})


def open_taps(view: View) -> list[Nic]:
    """Return the NICs of the task whose TAP a virtual machine has open."""
    return [nic for nic, state in view.nics if any(link and link.is_tap and link.is_open for link in (state.host, *state.stale))]


def in_use_faults(view: View) -> list[Fault]:
    """Return an error for each open TAP that the option require_unused protects."""
    return [nic.fault("require_unused", "a virtual machine on this host uses the NIC, so it was not detached. Migrate or stop the virtual machine first.")
            for nic in open_taps(view) if nic.require_unused and not nic.present]
