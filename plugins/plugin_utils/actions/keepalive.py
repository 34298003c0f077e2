# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""End a task whose host freezes or loses power. Without keepalives, SSH waits for it indefinitely."""

from __future__ import annotations

import stat
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

from ansible.utils.path import unfrackpath

# SSH gives up after three unanswered messages, which takes up to a minute.
KEEPALIVE = "-o ServerAliveInterval=15"
# SSH creates its control socket without this permission, which marks the shared connections that send keepalives.
MARK = stat.S_IXUSR


@contextmanager
def keepalive(connection: Any) -> Iterator[None]:
    """Append the option to the user's SSH arguments. SSH uses the first value that it gets, so an interval among those wins.

    SSH ignores the option on a shared connection that already exists, so one that another task opened is replaced. Later tasks of any
    module then use the new one.
    """
    socket = None
    if connection.transport == "ssh" and KEEPALIVE not in (arguments := connection.get_option("ssh_extra_args") or ""):
        socket = _control_socket(connection)
        connection.set_option("ssh_extra_args", f"{arguments} {KEEPALIVE}")
    with suppress(OSError):
        if socket and not socket.stat().st_mode & MARK:
            connection.reset()
    try:
        yield
    finally:
        with suppress(OSError):
            if socket:
                socket.chmod(socket.stat().st_mode | MARK)


def _control_socket(connection: Any) -> Path | None:
    """Return Ansible's own socket, unless the user has set an interval. A socket at another path may belong to the user's own login."""
    option = connection.get_option
    arguments = " ".join(option(name) or "" for name in ("ssh_args", "ssh_common_args", "ssh_extra_args")).lower()
    if option("control_path") or "controlpath" in arguments or "serveraliveinterval" in arguments:
        return None
    pattern = connection._create_control_path(option("host") or connection._play_context.remote_addr, option("port"), option("remote_user"))
    return Path(pattern % {"directory": unfrackpath(option("control_path_dir"))})
