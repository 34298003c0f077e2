# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nftables table of a managed bridge, and the steps that install it and the other tables of bridges."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Mapping
from pathlib import Path

from ....firewall.nftables import OwnTable
from ...links import boot
from ...links.actions import Step
from ...links.config_files import HEADER, etc, file_steps
from ...links.programs import Run
from ..spec import Bridge
from ..systemd import drop_in_steps

UNDERLAY_DIRECTORY = "overlay-ovn/underlay-firewall"
HOOKS = {
    "postrouting": "type nat hook postrouting priority 100",
    "translated": "type filter hook postrouting priority 110",
    "forward": "type filter hook forward priority 0",
    # The DNAT rules of other software, at priority -100, take precedence.
    "prerouting": "type nat hook prerouting priority -99",
    "output": "type nat hook output priority -99",
}


def ruleset(bridge: Bridge, isolation: Iterable[tuple[str, str]]) -> str:
    """Return an nft script that replaces the bridge's table atomically. `isolation` has further rules, each with its chain."""
    chains: dict[str, list[str]] = {}
    for version, family in bridge.settings.families.items():
        ip, subnet = "ip" if version == 4 else "ip6", family.address.network
        if family.nat:
            verdict = f"snat {ip} to {family.nat_address}" if family.nat_address else "masquerade"
            chains.setdefault("postrouting", []).append(f'{ip} saddr {subnet} {ip} daddr != {subnet} oifname != "{bridge.name}" {verdict}')
        if not family.routing:
            chains.setdefault("forward", []).extend(
                f'meta nfproto ipv{version} {one} "{bridge.name}" {other} != "{bridge.name}" reject'
                for one, other in (("iifname", "oifname"), ("oifname", "iifname"))
            )
    for chain, rule in isolation:
        chains.setdefault(chain, []).append(rule)
    # NAT and the underlay firewall are loaded in one transaction. Unlike a file name, a pattern may match nothing (nft(8)).
    guard = f'\ninclude "{etc(UNDERLAY_DIRECTORY)}/*.nft"' if "postrouting" in chains else ""
    return table_script(bridge.names.table, chains) + guard


def table_script(own: OwnTable, chains: dict[str, list[str]], hooks: Mapping[str, str] | None = None) -> str:
    """Return an nft script that replaces a table with these rules, by chain. It is empty if there are no chains."""
    table = f"table inet {own.name}"
    lines = [HEADER, table, f"delete {table}", f"{table} {{"]
    for chain, rules in chains.items():
        # nft rewrites rules when it lists them, so the loaded rules are recognized by a checksum in their comment.
        commented = (f'    {rule} comment "{hashlib.sha256(rule.encode()).hexdigest()[:12]}"' for rule in rules)
        hook = (hooks or HOOKS).get(chain)
        lines += [f"  chain {chain} {{", *([f"    {hook}; policy accept;"] if hook else []), *commented, "  }"]
    return "\n".join([*lines, "}"]) if chains else ""


def nftables_steps(table: OwnTable, script: str) -> list[Step]:
    """Return the steps that store and load an nft script, or that delete the table if the script is empty."""
    listing, path = table.listing(), Path(boot.UNITS, "nftables.service.d", f"{table.label}.conf")
    drop_in = f"{HEADER}\n# nftables.service flushes all tables, so the bridge's table must be loaded again.\n{table.drop_in()}"
    files = file_steps(table.file, script) + drop_in_steps(path, script and drop_in)
    if _fingerprint(listing) == _fingerprint(script):
        return files
    before, after = ({"rules": _rules(text)} if text else {} for text in (listing, script))
    action = Run(table.load if script else table.restore(""))
    return [*files, Step(f"nftables table inet {table.name}", before, after, (action,), (Run(table.restore(listing)),))]


def _rules(text: str) -> list[str]:
    return [line.strip() for line in text.splitlines() if not re.match(r"\s*(#|include |table |delete |chain |type .* accept;|}|$)", line)]


def _fingerprint(text: str) -> list[str] | None:
    return sorted(rule.rpartition(" comment ")[2] for rule in _rules(text)) if text else None
