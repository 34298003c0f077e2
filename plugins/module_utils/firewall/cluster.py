# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nftables table that protects the cluster ports. Its file has no checksum per rule, so the listing itself is compared."""

from __future__ import annotations

import re
from ipaddress import collapse_addresses, ip_network, summarize_address_range
from pathlib import Path
from typing import Any

from ..system.commands import find_program, run
from ..system.host_changes import File, Host, update_file
from .nftables import OwnTable

TABLE = OwnTable("overlay_ovn_central", Path("/etc/overlay-ovn/central-firewall.nft"), "overlay-ovn-central")
SOURCES = re.compile(r"(?<=saddr ).+?(?= accept)")


def update_firewall(host: Host, rules: File, drop_ins: list[File]) -> None:
    """Load the table, or delete it if `rules` has no content. Its file outlasts it, so the next run completes an interrupted one."""
    table, wanted = TABLE._replace(file=Path(rules.path)), rules.content is not None
    if not wanted and not table.file.exists():
        return
    if wanted and not rules.is_current() and (not host.check_mode or find_program("nft")):
        left = "The firewall rules were not changed. Check ovn_central_admitted."
        run("nft", "--check", "--file", "-", stdin=f"{rules.header}{rules.content}", timeout=host.timeout, left=left)
    changed = [file for file in ([rules, *drop_ins] if wanted else drop_ins) if update_file(host, file)]
    outdated = changed or not wanted or not rules_are_loaded(table.file)
    if outdated and host.announce(f"{'Load' if wanted else 'Unload'} the firewall rules for the cluster ports."):
        host.systemd.daemon_reload()
        host.run(*(table.load if wanted else table.restore("")))
    if not wanted:
        update_file(host, rules)


def rules_are_loaded(file: Path) -> bool | None:
    """Return whether the kernel has exactly the rules of the file, or None if there is no such file."""
    if not file.exists():
        return None
    loaded, wanted = _content(TABLE.listing()), _content(file.read_text(encoding="utf-8"))
    if not loaded or SOURCES.sub("", loaded) != SOURCES.sub("", wanted):
        return False
    return all(
        source_networks(text) in (None, source_networks(listed)) for text, listed in zip(SOURCES.findall(wanted), SOURCES.findall(loaded))
    )


def _content(ruleset: str) -> str:
    """Return the table's content on one line, without comments and quotes."""
    return " ".join(re.sub(r'#.*|"', "", ruleset.partition(f"{TABLE.name} {{")[2]).split())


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
