# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep long results readable in AWX, whose job output shows only the first 1,024 characters of each event.

A task result is one event, and so is each call of Display.display().
"""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Iterator
from copy import deepcopy
from textwrap import wrap
from typing import Any

from ansible.plugins.callback import CallbackBase
from ansible.utils.display import Display

# This leaves room for the host name and the other keys of a result.
MAX_EVENT = 800
# Ansible adds two color codes to each line, and the job's terminal ends it with two characters.
LINE_OVERHEAD = 13
# The keys of a result that contain text for the operator.
TEXT_KEYS = ("msg", "problems", "report", "notes")
# The temporary directory of a job, as its container sees it. It contains the working directory.
JOB_DIRECTORY = "/runner/"


def in_awx() -> bool:
    """Return whether this is a job of AWX or Ansible Automation Platform."""
    return "AWX_PRIVATE_DATA_DIR" in os.environ


def warn_if_discarded(variable: str, path: str) -> None:
    """Warn if AWX deletes the output that a job writes to this absolute path."""
    if in_awx() and f"{os.path.normpath(path)}/".startswith(JOB_DIRECTORY):
        Display().warning(
            f"{variable}: AWX deletes {path} when the job ends. Use an absolute path in a directory that is listed under "
            "Settings > Jobs > Paths to expose to isolated jobs."
        )


def wrapped(lines: Iterable[str]) -> Iterator[str]:
    """Yield the lines, and split those that AWX would truncate."""
    for line in lines:
        if in_awx():
            for part in line.split("\n"):
                yield from wrap(part, MAX_EVENT, subsequent_indent="    ", break_on_hyphens=False) if len(part) > MAX_EVENT else [part]
        else:
            yield line


def display(lines: Iterable[str]) -> None:
    """Print lines in as few events as AWX shows completely."""
    event: list[str] = []
    for line in wrapped(lines):
        if event and _size([*event, line]) > MAX_EVENT:
            Display().display("\n".join(event))
            event = []
        event.append(line)
    if event:
        Display().display("\n".join(event))


def is_truncated(value: Any) -> bool:
    """Return whether AWX may truncate a task result that contains this value."""
    return in_awx() and _size(json.dumps({"msg": value}, indent=4, default=str).splitlines()) > MAX_EVENT


def display_long_result(task: Any, host: str, result: dict[str, Any], keep_diff: bool = False) -> None:
    """Print the diff and the messages of a result if Ansible would print them and AWX would truncate them."""
    if not in_awx() or task.no_log:
        return
    if task.diff and result.get("changed") and result.get("diff") and task.changed_when != [False]:
        lines = _render_diff(result["diff"])
        if _size(lines) > MAX_EVENT:
            display([f"Changes on {host}:", *lines])
            if not keep_diff:
                del result["diff"]
    fatal = result.get("failed") and not (task.ignore_errors or task.failed_when or task.until)
    # Ansible sorts the keys, so that a short message can be lost after a long list.
    if (fatal or result.get("_ansible_verbose_always")) and is_truncated({key: result[key] for key in result if key != "invocation"}):
        texts = [result[key] for key in TEXT_KEYS if result.get(key)]
        display(
            [
                f"{'Error on' if fatal else 'Output of'} {host}:",
                *(str(line) for text in texts for line in (text if isinstance(text, list) else [text])),
            ]
        )
        result.pop("_ansible_verbose_always", None)


def _render_diff(diff: Any) -> list[str]:
    """Return the lines of a diff in Ansible's format, or none if ansible-core no longer has this private method."""
    try:
        return _DiffFormatter()._get_diff(deepcopy(diff)).splitlines()
    except AttributeError:
        return []


class _DiffFormatter(CallbackBase):
    """Formats diffs without the options that only a loaded callback plugin has."""

    def _serialize_diff(self, diff: Any) -> str:
        return json.dumps(diff, sort_keys=True, indent=4) + "\n"


def _size(lines: list[str]) -> int:
    return sum(len(line) + LINE_OVERHEAD for line in lines)
