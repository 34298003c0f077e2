# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The network namespace of an instance: by its name, its file, a process, or the container that its control group names.

The kernel tells in /proc which container a process is in. What podman and Docker call one they have to be asked for: podman:NAME.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from ...system.commands import CommandError, run
from ..links.actions import Netns
from ..links.links import find_netns

PROCESSES = "/proc"
# What engines put around an id or a name: podman, by hand and as a service; Docker, containerd, CRI-O; LXC, LXD and Incus; systemd-nspawn.
AROUND = re.compile(r"(?:libpod-(?:payload-)?|docker-|cri-containerd-|crio-|lxc\.payload\.|machine-)(.+?)(?:\.scope)?"
                    r"|systemd-nspawn@(.+)\.service")
# The engines whose containers have names that no control group has, and how many seconds they have to answer.
ENGINES, PATIENCE = ("podman", "docker"), 10
# How systemd writes what cannot stand in the name of a unit (systemd.unit(5)).
ESCAPED = re.compile(r"\\x([0-9a-f]{2})")
# Matches the errors of Instances.find() for an instance that is not running.
NOT_RUNNING = re.compile(r"Start the (instance|container) first")
ID = re.compile(r"[0-9a-f]{12,64}")


@dataclass(frozen=True)
class Process:
    """A process: its number on the host and in its own PID namespace, and the containers that its control groups name."""

    number: int
    own_number: int
    containers: frozenset[str]


class Instances:
    """Finds namespaces; processes are looked at once, and only when a container is looked for."""

    def __init__(self, root: str = PROCESSES):
        self._root = root
        self._ids: dict[str, dict[str, str]] = {}

    def find(self, text: str) -> Netns:
        """Raises ValueError when there is no such instance, or more than one."""
        engine, _colon, name = text.partition(":")
        if name and engine in ENGINES:
            return self._container(text, self._id(engine, name))
        return find_netns(text) or self._container(text, text)

    def _id(self, engine: str, name: str) -> str:
        if engine not in self._ids:
            self._ids[engine] = _running(engine)
        if name not in self._ids[engine]:
            raise ValueError(f"no {engine} container named {name} is running on this host. Start the container first.")
        return self._ids[engine][name]

    def _container(self, text: str, meant: str) -> Netns:
        matching = [each for each in self._processes if _names(each, meant)]
        names = {name for each in matching for name in each.containers if _means(name, meant)}
        if not names:
            raise ValueError(
                f"there is no network namespace {text} on this host. "
                "Start the instance first, or specify a namespace name (in /run/netns), a namespace file, a process ID or a running "
                "container."
            )
        if len(names) > 1:
            raise ValueError(f"{text} matches several containers: {', '.join(sorted(names))}. Use a longer container ID.")
        # The container's first process lives as long as it does; without a PID namespace, the eldest comes next to it.
        first = min(matching, key=lambda each: (each.own_number != 1, each.number))
        prefix = ("nsenter", "-t", str(first.number), "-n", "--")
        return Netns(text, f"{self._root}/{first.number}/ns/net", prefix)

    @cached_property
    def _processes(self) -> list[Process]:
        folders = [folder for folder in Path(self._root).iterdir() if folder.name.isdigit()]
        return [found for folder in folders if (found := _process(folder))]


def _running(engine: str) -> dict[str, str]:
    """The ids of an engine's containers, by the names that it has for them."""
    command = [engine, "ps", "--no-trunc", "--format", "{{.ID}} {{.Names}}"]
    try:
        listed = run(*command, timeout=PATIENCE)
    except CommandError as exc:
        raise ValueError(f"could not list the {engine} containers: {exc}") from exc
    return {name: line.split()[0] for line in listed.splitlines() for name in line.split()[1].split(",")}


def _process(folder: Path) -> Process | None:
    try:
        groups = (folder / "cgroup").read_text(encoding="utf-8", errors="replace")
        status = (folder / "status").read_text(encoding="utf-8", errors="replace")
    except OSError:
        return None  # it ended meanwhile
    numbers = re.search(r"^NSpid:\s*(.+)$", status, re.MULTILINE)
    own = int(numbers[1].split()[-1]) if numbers else int(folder.name)
    parts = {part for line in groups.splitlines() for part in line.split(":", 2)[-1].split("/") if part}
    named = {ESCAPED.sub(lambda each: chr(int(each[1], 16)), match[1] or match[2]) for part in parts if (match := AROUND.fullmatch(part))}
    return Process(int(folder.name), own, frozenset(named | {part for part in parts if ID.fullmatch(part)}))


def _names(process: Process, text: str) -> bool:
    return any(_means(name, text) for name in process.containers)


def _means(name: str, text: str) -> bool:
    """A name in full; an id also by its first twelve digits and more."""
    return name == text or (bool(ID.fullmatch(text)) and bool(ID.fullmatch(name)) and name.startswith(text))
