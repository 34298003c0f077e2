# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describe why a module or a connection failed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

MAX_DETAIL = 1500
SUDO_RS = (
    "If the host uses sudo-rs, as Ubuntu 26.04 does, this ansible-core may not recognize its password prompt. "
    "Set ansible_become_exe: sudo.ws for that host."
)


def module_error(result: Mapping[str, Any]) -> str:
    """Return the message of a failed module with its cause, which dnf, command and crashed modules return under other keys."""
    message = _text(result.get("msg"))
    cause = next(filter(None, (_text(result.get(key)) for key in ("failures", "stderr"))), "")
    # Without pipelining, the traceback is in the standard output.
    cause = cause or _text([result.get("module_stdout"), result.get("module_stderr")])
    return message if cause in message else ": ".join(filter(None, (message.rstrip("."), cause[-MAX_DETAIL:])))


def connection_error(error: Exception) -> str:
    """Return Ansible's error on one line, with the remedy for a known cause."""
    text = " ".join(str(error).split())
    return f"{text.rstrip(':.')}. {SUDO_RS}" if "waiting for privilege escalation prompt" in text and SUDO_RS not in text else text


def _text(value: Any) -> str:
    return (" ".join(map(_text, value)) if isinstance(value, list) else str(value or "")).strip()
