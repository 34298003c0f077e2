# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuse a new managed bridge or tunnel that a host's firewall would certainly block."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED

from ..settings.site import Site

VARIABLE = "ovn_host_firewall"
# The firewalls that this variable opens.
SUPPORTED = frozenset({"ufw", "firewalld"})


def refusal(site: Site, blocking: Sequence[Mapping[str, str]], traffic: str) -> str:
    """Return the error for the `blocking` firewalls of a survey check, or an empty string if the inventory accepts or opens them.

    The remedy comes first, because the summary shortens an error.
    """
    opens = site.variables.flag(VARIABLE)
    if site.variables.is_set(VARIABLE) and not opens:
        return ""
    remaining = [each for each in blocking if not (opens and each["firewall"] in SUPPORTED)]
    if not remaining:
        return ""
    commands: dict[str, dict[str, None]] = {}
    for each in remaining:
        instruction, _separator, command = each["remedy"].rpartition("run: ")
        commands.setdefault(instruction, {})[command] = None
    remedy = " ".join(f"{instruction}run: `{' && '.join(own)}`." for instruction, own in commands.items())
    firewalls = sorted({each["firewall"] for each in remaining})
    if SUPPORTED.issuperset(firewalls):
        remedy = f"Set {VARIABLE}: true, or open the firewall yourself. {remedy}"
    return (
        f"{remedy} Otherwise, {' and '.join(firewalls)} on {site.host.name} would drop the traffic of {traffic}. "
        f"To deploy it anyway, set {VARIABLE}: false. {UNTOUCHED}"
    )
