# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the units, nftables files and sysctls of the hosts."""

from __future__ import annotations

from host_changes import COMMANDS
from lab import CHASSIS, host

FILES = r"""
    find /etc -type f \( -path '/etc/systemd/system/*' -o -path '/etc/sysctl*' -o -name '*.nft' -o -name nftables.conf \) \
        -exec grep --with-filename --null -v '^\s*\(#\|$\)' {} +
"""
# The links show which units are enabled or masked.
LINKS = r"find /etc/systemd/system -type l -printf '%p\0target=%l\n'"
ACTIVE_UNITS = r"systemctl list-units --plain --no-legend --state=active '*overlay-*' 'ov[ns]*' 'openvswitch*' | cut -d ' ' -f 1"
TABLES = COMMANDS["Firewall"]


def snapshot() -> dict[str, list[str]]:
    """Return the lines of each file, without comments, and of each list, by host and name."""
    state: dict[str, list[str]] = {}
    for name in CHASSIS:
        read = host(name).check_output
        for line in (*read(FILES.strip()).splitlines(), *read(LINKS).splitlines()):
            path, _separator, text = line.partition("\0")
            state.setdefault(f"{name} {path}", []).append(text.strip())
        state[f"{name} active units"] = sorted(read(ACTIVE_UNITS).splitlines())
        state[f"{name} nftables tables"] = sorted(read(TABLES).splitlines())
        state[f"{name} sysctls"] = sorted(line.replace("\t", "=", 1) for line in read(COMMANDS["Sysctls"]).splitlines())
    return state
