# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run commands on a host.

The system package uses only the standard library, because the timer programs and the action plugins have no AnsibleModule.
"""
# pylint: disable=ansible-bad-function

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
import tempfile
from collections.abc import Mapping
from contextlib import ExitStack
from pathlib import Path
from typing import IO

from ..errors import Refused

PROBE_TIMEOUT = 10
# The number of characters that an error message repeats.
MAX_COMMAND, MAX_OUTPUT = 120, 1500


class CommandError(Refused):
    """A command could not start, timed out or failed. `output` is the complete output of a command that failed."""

    def __init__(self, reason: str, left: str = "", output: str = "") -> None:
        super().__init__(reason, left)
        self.output = output


class CommandNotFound(CommandError):
    """The program is not installed."""


class CommandTimeout(CommandError):
    """The command was killed because it took too long."""


def _search_path() -> str:
    """Return PATH with the sbin directories, which some become methods leave out."""
    return os.pathsep.join((*os.get_exec_path(), "/usr/sbin", "/sbin"))


def find_program(name: str) -> str | None:
    """Return the path of a program, or None if it is not installed."""
    return shutil.which(name, path=_search_path())


def run(
    *command: object,
    timeout: float | None = None,
    check: bool = True,
    stdin: str = "",
    stdout: Path | None = None,
    environment: Mapping[str, str] | None = None,
    directory: Path | str | None = None,
    detached: bool = False,
    left: str = "",
) -> str:
    """Run a command without a shell and return its untranslated output, or write the output to the file `stdout`.

    Raise CommandError, whose message ends with `left`. With `check=False`, the exit status is ignored. A `detached` command has its own
    session and no output pipes, so it runs to its end even if the connection to the host is lost.
    """
    words = [str(word) for word in command]
    label = shlex.join(words) if sum(map(len, words)) <= MAX_COMMAND else Path(words[0]).name
    with ExitStack() as stack:
        out, err = (stack.enter_context(tempfile.TemporaryFile()) if detached else None for _stream in range(2))
        target = stack.enter_context(stdout.open("wb")) if stdout else out
        try:
            done = subprocess.run(
                words,
                input=stdin.encode(),
                stdout=target or subprocess.PIPE,
                stderr=err or subprocess.PIPE,
                check=False,
                timeout=timeout,
                cwd=directory,
                start_new_session=detached,
                env={**os.environ, "PATH": _search_path(), "LC_ALL": "C", **(environment or {})},
            )
        except subprocess.TimeoutExpired as exc:
            raise CommandTimeout(f"{label} did not finish within {timeout} s.", left) from exc
        except OSError as exc:
            if isinstance(exc, FileNotFoundError) and exc.filename == words[0]:
                raise CommandNotFound(f"The program {words[0]} is not installed.", left) from exc
            raise CommandError(f"Cannot run {words[0]}: {exc}.", left) from exc
        output, errors = _text(out, done.stdout), _text(err, done.stderr)
    if check and done.returncode:
        details = (output + errors).strip() or f"exit status {done.returncode}"
        raise CommandError(f"{label} failed: {details[-MAX_OUTPUT:].rstrip('.')}.", left, details)
    return output


def _text(file: IO[bytes] | None, piped: bytes | None) -> str:
    if file:
        file.seek(0)
    return (file.read() if file else piped or b"").decode(errors="replace")


def command_output(*command: str) -> str:
    """Return the output of a read-only command, or an empty string if it is missing, fails or times out."""
    try:
        return run(*command, timeout=PROBE_TIMEOUT)
    except CommandError:
        return ""


def run_attached(*command: str, stdin: bytes) -> int:
    """Run a command with the output and environment of this process, and return its exit status."""
    return subprocess.run(command, input=stdin, check=False).returncode


def spawn(*command: str, detached: bool = False) -> subprocess.Popen[bytes]:
    """Start a background process and discard its output. Its standard input ends when this process exits."""
    return subprocess.Popen(
        command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=detached
    )
