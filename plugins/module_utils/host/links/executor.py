# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Carrying out planned actions: one after the other, and when the kernel refuses one, those before it are taken back."""

from __future__ import annotations

import errno
import os
from collections.abc import Callable, Iterable

from .actions import (
    AddFloodDestination,
    AddNetns,
    AddPair,
    AddPortVlan,
    AddSymlink,
    AddTaggedVlans,
    AddTap,
    AddTunnel,
    AddVlan,
    DeleteFile,
    DeleteLink,
    DeleteNetns,
    DeletePortVlan,
    Netns,
    SetGvrp,
    SetLink,
    SetSysctl,
    Step,
    WriteFile,
)
from .config_files import SetFile
from .files import add_symlink, delete_file, write_file
from .links import Gone, HostError, Links, add_netns, delete_netns, may_change_links, refusal, write_sysctl
from .programs import Run

VERBS: dict[type, Callable] = {
    AddPair: Links.add_pair,
    AddTap: Links.add_tap,
    AddVlan: Links.add_vlan,
    SetGvrp: Links.set_gvrp,
    SetLink: Links.set,
    AddPortVlan: Links.add_port_vlan,
    AddTaggedVlans: Links.add_tagged_vlans,
    AddTunnel: Links.add_tunnel,
    AddFloodDestination: Links.add_flood_destination,
    DeletePortVlan: Links.delete_port_vlan,
    DeleteLink: Links.delete,
}
UNDONE = " The changes that this task had made were rolled back."
OTHERS: dict[type, Callable] = {
    SetSysctl: write_sysctl, WriteFile: write_file, AddSymlink: add_symlink, DeleteFile: delete_file, AddNetns: add_netns,
    DeleteNetns: delete_netns, SetFile: SetFile.perform, Run: Run.perform,
}


class Executor:
    """Carries out actions, with one socket for the host and one for the namespace that was worked in last."""

    def __init__(self) -> None:
        self._host: Links | None = None
        self._guest: Links | None = None

    def __enter__(self) -> Executor:
        return self

    def __exit__(self, *unused) -> None:
        for links in (self._host, self._guest):
            if links:
                links.__exit__()

    def perform(self, action) -> None:
        if type(action) in OTHERS:
            OTHERS[type(action)](action)
        elif hasattr(action, "perform"):
            action.perform(self._links(getattr(action, "netns", None)))
        else:
            netns = action.netns if isinstance(action, SetLink) else None
            VERBS[type(action)](self._links(netns), action)

    def _links(self, netns: Netns | None) -> Links:
        if netns is None:
            self._host = self._host or Links()
            return self._host
        if self._guest is None or self._guest.netns != netns:
            if self._guest:
                self._guest.__exit__()
            self._guest = Links(netns)
        return self._guest


class TakenBack(HostError):
    """The kernel refused C(step), and what was done before it is as it was."""

    def __init__(self, reason: str, step: Step):
        super().__init__(reason)
        self.step = step


def carry_out(steps: Iterable[Step]) -> None:
    """Do all steps. When one fails, those that can be taken back are, before the error is raised: TakenBack when nothing is left."""
    done: list[Step] = []
    with Executor() as executor:
        try:
            for step in steps:
                for position, action in enumerate(step.actions):
                    executor.perform(action)
                    if position == 0:  # not before: what could not be made for it was there is not ours to take away
                        done.append(step)
        except HostError as exc:
            left = _take_back(executor, done)
            if left:
                raise HostError(f"{exc} These changes were not rolled back: {'; '.join(left)}.") from exc
            raise TakenBack(f"{exc}{UNDONE if done else ''}", step) from exc


def require_privilege(steps: Iterable[Step]) -> None:
    """For check mode: raises what carry_out would at the first change of a link, when this process may change none."""
    step, action = next(((step, action) for step in steps for action in step.actions if type(action) in VERBS), (None, None))
    if step and not may_change_links():
        refused = refusal(action, OSError(errno.EPERM, os.strerror(errno.EPERM)))
        raise TakenBack(str(refused), step) from refused


def _take_back(executor: Executor, steps: list[Step]) -> list[str]:
    """Undo in reverse; what was not done, or has gone, is passed over. Returns the commands whose work stays."""
    left = []
    for step in reversed(steps):
        stays = not step.undo
        for action in step.undo:
            try:
                executor.perform(action)
            except Gone:
                continue
            except HostError:
                stays = True
        left += step.commands() if stays else []
    return left
