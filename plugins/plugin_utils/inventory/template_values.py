# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reject role variables that would become syntax in a generated systemd, shell, nftables or NSD file."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault


@dataclass(frozen=True)
class Syntax:
    """The values that can be written to one place in a file, and their description for error messages."""

    pattern: str
    expected: str
    secret: bool = False

    def errors(self, path: str, value: object) -> Iterator[Fault]:
        """Yield an error if a non-empty value does not match."""
        if value and not re.fullmatch(self.pattern, str(value)):
            yield Fault(path, f"{'the value' if self.secret else repr(str(value))} is not valid. Specify {self.expected}.")


SCALARS = {
    "ovn_service_user": Syntax(r"\w[\w.@-]*", "a user name of letters, digits, dots, hyphens and underscores"),
    "ovn_central_options_variable": Syntax(r"[A-Za-z_][A-Za-z0-9_]*", "a shell variable name, such as OVN_CTL_OPTS"),
    "ovn_central_options_file": Syntax(
        r"/[^\x00-\x1f\\%*?\[]+", "an absolute path without control characters, backslashes, percent signs or wildcards"
    ),
}
LISTS = {
    "ovn_central_admitted": Syntax(r" *([\w.:/-]+|\{[\w.:/, -]+\}) *", "one IP address, network or address range per list item"),
    "ovn_dns_addresses": Syntax(
        r'\s*[\w.:@%-]+( +(servers|bindtodevice|setfib)=([\w-]+|"[\d -]+"))*\s*',
        "one IP address per list item, optionally followed by @PORT",
    ),
}
PEER = {
    "address": Syntax(r"\s*[0-9A-Fa-f.:@/&-]+\s*", "one IP address, optionally followed by @PORT"),
    "key": Syntax(r"\s*[A-Za-z0-9+/=][A-Za-z0-9+/= ]*\s*", "the TSIG secret in base64, on one line", secret=True),
}
KEY_NAME = Syntax(r'[^\x00-\x1f"\\]+', "a name without double quotes, backslashes or control characters")


def template_value_errors(variables: Mapping[str, Any]) -> Iterator[Fault]:
    """Yield an error for each of the given role variables that cannot be written to its file.

    Zone names and ovn_central_options are validated elsewhere: by the network_zone module and central_faults().
    """
    for name, syntax in SCALARS.items():
        yield from syntax.errors(name, variables.get(name))
    for name, syntax in LISTS.items():
        values = variables.get(name) or []
        if isinstance(values, str):
            yield Fault(name, f"{str(values)!r} is a string. Specify a list.")
            continue
        for index, value in enumerate(values):
            yield from syntax.errors(f"{name}[{index}]", value)
    for index, zone in enumerate(variables.get("ovn_dns_zones") or []):
        for number, peer in enumerate(zone.get("peers") or []):
            # The name of a peer is only written as part of the name of its key.
            for option, syntax in ({**PEER, "name": KEY_NAME} if peer.get("key") else PEER).items():
                yield from syntax.errors(f"ovn_dns_zones[{index}].peers[{number}].{option}", peer.get(option))
