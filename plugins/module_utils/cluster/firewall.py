# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the loaded nftables rules that protect the cluster ports with their file."""

from __future__ import annotations

import re
from ipaddress import collapse_addresses, ip_network, summarize_address_range
from pathlib import Path
from typing import Any

from ..system.commands import command_output

TABLE = "table inet overlay_ovn_central"
SOURCES = re.compile(r"(?<=saddr ).+?(?= accept)")


def rules_are_loaded(file: Path) -> bool | None:
    """Return whether the kernel has exactly the rules of the file, or None if there is no such file."""
    if not file.exists():
        return None
    loaded, wanted = _content(command_output("nft", "--stateless", f"list {TABLE}")), _content(file.read_text(encoding="utf-8"))
    if not loaded or SOURCES.sub("", loaded) != SOURCES.sub("", wanted):
        return False
    return all(
        source_networks(text) in (None, source_networks(listed)) for text, listed in zip(SOURCES.findall(wanted), SOURCES.findall(loaded))
    )


def _content(ruleset: str) -> str:
    """Return the table's content on one line, without comments and quotes."""
    return " ".join(re.sub(r'#.*|"', "", ruleset.partition(f"{TABLE} {{")[2]).split())


def source_networks(sources: str) -> list[Any] | None:
    """Return addresses, ranges and sets in one notation, because nft rewrites them. Return None for host names, which nft resolves."""
    networks: list[Any] = []
    try:
        for item in filter(str.strip, sources.strip("{}").split(",")):
            ends = [ip_network(each.strip(), strict=False) for each in item.split("-")]
            networks += summarize_address_range(ends[0][0], ends[-1][-1])
    except ValueError:
        return None
    return list(collapse_addresses(networks))
