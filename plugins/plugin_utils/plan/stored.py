# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the stored configuration and the gateway memberships from the OVN databases."""

from __future__ import annotations

from collections.abc import Collection

from ..contract.step import Context, Result, succeeded
from ..summary import journal

EVACUATED = "Skipping evacuated host {0}. To end its evacuation, run overlay.ovn.return_to_service with -e ovn_hosts={0}."


def networks(context: Context) -> None:
    """Read the network configuration."""
    site = context.site
    site.stored.save_networks(
        context.module("networks_info", {"instances": site.run.only or None, "document_only": True, **site.db.connections})
    )


def networks_and_gateways(context: Context, with_gateways: bool) -> bool:
    """Read the network configuration, and return whether the memberships were read too. They need the southbound database."""
    site = context.site
    needed = with_gateways and bool(site.db.southbound) and not site.run.removing
    result = context.module(
        "networks_info", {"instances": site.run.only or None, "document_only": True, "membership": needed, **site.db.connections}
    )
    if found := result.pop("membership", None):
        site.stored.save_membership(found)
    site.stored.save_networks(result)
    return bool(found)


def membership(context: Context) -> None:
    """Read which chassis are gateways and which are evacuated."""
    context.site.stored.save_membership(context.module("chassis_membership_info", context.site.db.connections))


def evacuated(context: Context) -> None:
    """Read the memberships if the databases exist, and name the evacuated hosts of the play."""
    if not context.site.db.missing:
        membership(context)
    report_evacuated(context, context.site.hosts.active)


def report_evacuated(context: Context, hosts: Collection[str], in_summary: bool = False) -> None:
    """Print a line for each of the hosts that is evacuated."""
    lines = [EVACUATED.format(host) for host in context.site.stored.evacuated if host in hosts]
    context.lines += lines
    for line in lines if in_summary else ():
        journal.notice(line)


def read_all(context: Context, timeout: int | None = None) -> Result:
    """Read the configuration and the memberships with one module run. With a `timeout`, the databases need not be available."""
    site = context.site
    result = context.try_module(
        "networks_info",
        {"instances": site.run.only or None, "document_only": True, "membership": True, "timeout": timeout, **site.db.connections},
    )
    if timeout is None:
        succeeded({**result, "failed": "membership" not in result})
    site.stored.save_membership(result.pop("membership", {}))
    site.stored.save_networks(result)
    return result
