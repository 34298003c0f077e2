# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Add and delete ufw rules. The collection's rules are those with its comment."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path

from ..system.commands import find_program, run

COMMENT = "overlay.ovn"
DEFAULTS = Path("/etc/default/ufw")
TIMEOUT = 60


def port_rule(source: str, port: str) -> str:
    """Return the rule that opens a port, as ufw lists it."""
    number, _slash, protocol = port.rpartition("/")
    return f"allow from {source}{f' to any port {number}' if number else ''} proto {protocol}"


def update(rules: Iterable[str], keeps: Callable[[str], bool], check_mode: bool) -> list[str]:
    """Add the missing rules, delete the collection's other rules unless `keeps` accepts them, and return the commands."""
    if not find_program("ufw"):
        return []
    listed = re.findall(r"^ufw (.*?)(?: comment '(.*)')?$", run("ufw", "show", "added", timeout=TIMEOUT), re.MULTILINE)
    wanted = {_match(rule): rule for rule in rules if ":" not in rule or _supports_ipv6()}
    existing = {_match(rule) for rule, _comment in listed}
    commands = [f"ufw {rule} comment {COMMENT}" for match, rule in wanted.items() if match not in existing]
    commands += [
        re.sub(r"^(route )?", r"ufw \1delete ", rule)
        for rule, comment in listed
        if comment == COMMENT and _match(rule) not in wanted and not keeps(rule)
    ]
    for command in () if check_mode else commands:
        run(*command.split(), timeout=TIMEOUT)
    return commands


def _match(rule: str) -> tuple[str, ...]:
    """Return what a rule matches. Adding a rule would replace one that differs only in its action, logging or comment."""
    return tuple(
        word.removesuffix("/128" if ":" in word else "/32")
        for word in rule.split()
        if word not in ("allow", "deny", "reject", "limit", "log", "log-all")
    )


def _supports_ipv6() -> bool:
    with suppress(OSError):
        return not re.search(r"(?im)^IPV6=\W?no", DEFAULTS.read_text(encoding="utf-8"))
    return True
