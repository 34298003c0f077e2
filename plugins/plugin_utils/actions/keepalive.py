# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""End a task whose host freezes or loses power. Without keepalives, SSH waits for it indefinitely."""

from __future__ import annotations

from typing import Any

# SSH gives up after three unanswered messages, which takes up to a minute.
KEEPALIVE = "-o ServerAliveInterval=15"


def enable_keepalive(connection: Any) -> None:
    """Append the option to the user's SSH arguments. SSH uses the first value that it gets, so an interval among those wins."""
    if connection.transport != "ssh":
        return
    arguments = connection.get_option("ssh_extra_args") or ""
    if KEEPALIVE not in arguments:
        connection.set_option("ssh_extra_args", f"{arguments} {KEEPALIVE}")
