# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nftables table of a managed bridge. Tables of other software are never modified."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping

from ...system.commands import command_output
from ..links.actions import Step
from ..links.config_files import HEADER, file_steps
from ..links.programs import Run
from .spec import Bridge, Names
from .systemd import systemctl

HOOKS = {
    "postrouting": "type nat hook postrouting priority 100",
    "forward": "type filter hook forward priority 0",
    # The DNAT rules of other software, at priority -100, take precedence.
    "prerouting": "type nat hook prerouting priority -99",
    "output": "type nat hook output priority -99",
}


def ruleset(bridge: Bridge) -> str:
    """Return an nft script that replaces the bridge's table atomically, or an empty string if the bridge needs no rules."""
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
    return table_script(bridge.names, chains)


def table_script(names: Names, chains: dict[str, list[str]], hooks: Mapping[str, str] | None = None) -> str:
    """Return an nft script that replaces a table with these rules, by chain. It is empty if there are no chains."""
    table = f"table inet {names.table}"
    lines = [HEADER, table, f"delete {table}", f"{table} {{"]
    for chain, rules in chains.items():
        # nft rewrites rules when it lists them, so the loaded rules are recognized by a checksum in their comment.
        commented = (f'    {rule} comment "{hashlib.sha256(rule.encode()).hexdigest()[:12]}"' for rule in rules)
        hook = (hooks or HOOKS).get(chain)
        lines += [f"  chain {chain} {{", *([f"    {hook}; policy accept;"] if hook else []), *commented, "  }"]
    return "\n".join([*lines, "}"]) if chains else ""


def load_rules(names: Names) -> Run:
    """Return the action that loads the rules from their file."""
    return Run(("nft", "-f", str(names.file("nft"))))


def nftables_steps(names: Names, script: str) -> list[Step]:
    """Return the steps that store and load an nft script, or that delete the table if the script is empty."""
    files = file_steps(names.file("nft"), script)
    drop_in = [
        Step(step.label, step.before, step.after, (*step.actions, systemctl("daemon-reload")), step.undo)
        for step in file_steps(names.nftables_drop_in, script and _drop_in(names))
    ]
    listing = command_output("nft", "list", "table", "inet", names.table)
    if _fingerprint(listing) == _fingerprint(script):
        return files + drop_in
    table = f"table inet {names.table}"
    before, after = ({"rules": _rules(text)} if text else {} for text in (listing, script))
    action = load_rules(names) if script else Run(("nft", f"delete {table}"))
    return [*files, *drop_in, Step(f"nftables {table}", before, after, (action,), (Run(("nft", f"{table}\ndelete {table}\n{listing}")),))]


def _rules(text: str) -> list[str]:
    return [line.strip() for line in text.splitlines() if not re.match(r"\s*(#|table |delete |chain |type .* accept;|}|$)", line)]


def _fingerprint(text: str) -> list[str] | None:
    return sorted(rule.rpartition(" comment ")[2] for rule in _rules(text)) if text else None


def _drop_in(names: Names) -> str:
    commands = (f"{key}=-{load_rules(names).command()}" for key in ("ExecStartPost", "ExecReload", "ExecStopPost"))
    return "\n".join([HEADER, "# nftables.service flushes all tables, so the bridge's table must be loaded again.", "[Service]", *commands])
