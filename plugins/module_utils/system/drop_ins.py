# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the drop-ins of a systemd service from disk. systemd itself lists them only for an installed unit, and only after a reload."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from .host_changes import read

# The unit search path of systemd.unit(5), in order of precedence.
SEARCH_PATH = (
    "/etc/systemd/system.control",
    "/run/systemd/system.control",
    "/run/systemd/transient",
    "/run/systemd/generator.early",
    "/etc/systemd/system",
    "/etc/systemd/system.attached",
    "/run/systemd/system",
    "/run/systemd/system.attached",
    "/run/systemd/generator",
    "/usr/local/lib/systemd/system",
    "/lib/systemd/system",
    "/usr/lib/systemd/system",
    "/run/systemd/generator.late",
)
COMMAND_KEY = re.compile(r"Exec(Condition|(Start|Reload|Stop)(Pre|Post)?)")


@dataclass(frozen=True)
class Command:
    """A command line in a drop-in."""

    file: Path
    line: str

    @property
    def privileged(self) -> bool:
        """Whether the prefix + exempts the command from the restrictions of its service."""
        return bool(re.match(r"[-@:|]*\+", self.line))


def added_commands(service: str) -> list[Command]:
    """Return the commands that drop-ins add to a service. An empty assignment removes the earlier commands of its key."""
    commands: dict[str, list[Command]] = {}
    for file in _files(service):
        for key, value in _service_settings(read(file)):
            if COMMAND_KEY.fullmatch(key):
                commands[key] = [*commands.get(key, ()), Command(file, value)] if value else []
    return [command for each in commands.values() for command in each]


def allow_lists(service: str) -> set[str]:
    """Return the keys whose first value in the drop-ins neither resets nor inverts the setting, so that it extends the service's own list."""
    first: dict[str, str] = {}
    for file in _files(service):
        for key, value in _service_settings(read(file)):
            first.setdefault(key, value)
    return {key for key, value in first.items() if value and not value.startswith("~")}


def _files(service: str) -> list[Path]:
    """Return the drop-ins for the service's name, for its prefixes and for all services. A file masks later ones of the same name."""
    prefixes = [f"{service[: dash.end()]}.service" for dash in re.finditer("-", service)]
    directories = [Path(root, f"{name}.d") for root in SEARCH_PATH for name in (service, *reversed(prefixes))]
    directories += [Path(root, "service.d") for root in SEARCH_PATH]
    files = {file.name: file for directory in reversed(directories) for file in directory.glob("[!.]*.conf")}
    return [file for _name, file in sorted(files.items()) if file.is_file()]


def _service_settings(text: str) -> Iterator[tuple[str, str]]:
    """Yield the keys and values in the Service sections of a file."""
    lines = [line for line in map(str.strip, text.splitlines()) if not line.startswith(("#", ";"))]
    section = ""
    for line in "\n".join(lines).replace("\\\n", " ").splitlines():
        key, assigns, value = line.partition("=")
        if line.startswith("["):
            section = line
        elif assigns and section == "[Service]":
            yield key.strip(), value.strip()
