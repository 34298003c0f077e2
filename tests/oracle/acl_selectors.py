# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A deviation in every ACL rule that selects NICs: the collection matches them by port, and by address only behind the router."""

from __future__ import annotations

import re

ROUTER = r'inport == "[^"]+-lsp-router"'
FRAMES, PORTS = r"(?:ip|!eth\.src\[40\])", r'inport == \{"[^}]+\}'
PORT_LIST = re.compile(rf" \|\| (?:{PORTS}|\({FRAMES} && {PORTS}\))")
ROUTED_MEMBERS = re.compile(rf"\({ROUTER} && ip4\.src == \{{\$(\w+)_ip4\}}\) \|\| \({ROUTER} && ip6\.src == \{{\$\1_ip6\}}\)")
SENDER = re.compile(rf"^\(\({FRAMES} && \(inport == @\w+\)\)\)")
OUTSIDE = r"\((?:ip\d|ip\d\.src < \S+ \|\| ip\d\.src > [\w.:]+)\)"
EXTERNAL = re.compile(rf'\((inport == "([^"]+)-ls-int-lsp-router") && {OUTSIDE}\) \|\| \(\1 && {OUTSIDE}\)')
INCUS_GROUP = re.compile(r"@\w+_(ingress|egress)")


def by_addresses(match: str) -> str:
    """Return our match with the selectors that the daemon uses. The recorded rules have selectors only as their source."""
    is_incus = bool(INCUS_GROUP.search(match))

    def sender(found: re.Match[str]) -> str:
        group = re.findall(r"@(\w+)", found[0])[0]
        return f"({_members(group)})" if is_incus else f"(inport == @{group})"

    def external(found: re.Match[str]) -> str:
        routes = f"${found[2].replace('-', '_')}_routes"
        return f"((ip4 && ip4.src != {routes}_ip4) || (ip6 && ip6.src != {routes}_ip6))" if is_incus else found[1]

    return ROUTED_MEMBERS.sub(lambda found: _members(found[1]), EXTERNAL.sub(external, SENDER.sub(sender, PORT_LIST.sub("", match))))


def _members(group: str) -> str:
    return f"(ip4.src == ${group}_ip4 || ip6.src == ${group}_ip6)"
