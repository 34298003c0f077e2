# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Load pyroute2 on demand, and hide the differences between its releases (0.6.4 and later).

Importing pyroute2 takes as long as the rest of a host task, so only tasks that use interfaces import it.
"""

from __future__ import annotations

from typing import Any

from ...errors import MissingLibrary

# From linux/netlink.h and linux/rtnetlink.h.
NLM_F_REQUEST, NLM_F_ACK = 1, 4
RTM_DELLINK, RTM_DELADDR, RTM_DELROUTE, RTM_GETNSID = 17, 21, 25, 90


def pyroute2() -> Any:
    """Import and return pyroute2. Raise MissingLibrary if it is not installed."""
    try:
        import pyroute2.netlink
        import pyroute2.netns
    except ImportError as exc:
        raise MissingLibrary.of("pyroute2", "managing network interfaces", exc) from exc
    return pyroute2


def dump_interrupted() -> tuple[type[Exception], ...]:
    """Return the exception types that signal an interrupted netlink dump. pyroute2 0.6.4 has none."""
    error = getattr(pyroute2().netlink.exceptions, "NetlinkDumpInterrupted", None)
    return (error,) if error else ()


def netns_id(socket: Any, descriptor: int) -> int | None:
    """Return the ID that the socket's network namespace uses for the namespace open at `descriptor`."""
    if hasattr(socket, "get_netnsid"):
        return socket.get_netnsid(fd=descriptor)["nsid"]
    request = pyroute2().netlink.rtnl.nsidmsg.nsidmsg()
    request["attrs"] = [("NETNSA_FD", descriptor)]
    (reply,) = socket.nlm_request(request, RTM_GETNSID, NLM_F_REQUEST)
    return reply.get_attr("NETNSA_NSID")


def delete_link(socket: Any, index: int) -> None:
    """Delete an interface."""
    socket.link(delete_command(socket, RTM_DELLINK), index=index)


def delete_command(socket: Any, message_type: int) -> str | tuple[int, int]:
    """Return the pyroute2 command for a deletion.

    pyroute2 0.6 sets NLM_F_EXCL on such requests, which newer kernels interpret as NLM_F_BULK and reject.
    """
    explicit_flags = type(socket).__module__.startswith("pr2modules.")
    return (message_type, NLM_F_REQUEST | NLM_F_ACK) if explicit_flags else "del"
