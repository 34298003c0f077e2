# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about known bugs of the running OVN release that affect a task's resources. Working sites have them, so they pass with strict."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from ...connect import Connection
from ...errors import OvnError, first_few
from ...network.document.compiler import Compiled
from ...network.listener.health import northd_release
from ...ovsdb import operations as op
from ...prerequisites.releases import includes

# The first releases that fix CVE-2025-0650, and the match that shows the fix in the southbound database.
DNS_FIXED, DNS_FIXED_MATCH = "22.03.8 24.03.5 24.09.2", "flags.from_ctrl && udp.src == 53"
# The first releases that add a port's additional chassis to HA_Chassis_Group:ref_chassis, so that they run BFD with the gateways.
FAILOVER_FIXED = "24.03.5 24.09.2"


def release_warnings(connection: Connection, compiled: Compiled) -> Iterator[str]:
    """Yield at most one warning for each bug. The release is unknown until ovn-northd has run."""
    document = compiled.document
    release, version = northd_release(document.observed.northd), document.observed.northd.partition("-")[0]
    if not release or all(includes(release, since) for since in (DNS_FIXED, FAILOVER_FIXED)):
        return
    nics = [document.entries[kind][identity] for kind, identity in compiled.given if kind == "network_nics"]
    names = {identity[0] for kind, identity in compiled.given if kind in ("networks", "network_nics")}
    networks = {name: document.networks[name].settings for name in names}
    filtered = {nic.network for nic in nics if nic.acls} | {name for name in names if networks[name].acls}
    exposed = sorted(name for name in filtered if networks[name].dns_mode != "none")
    if exposed and not includes(release, DNS_FIXED) and not _has_dns_backport(connection):
        yield (
            f"In OVN {version}, UDP from source port 53 bypasses the ACLs of these networks (CVE-2025-0650): {first_few(exposed)}. "
            f"Upgrade OVN to {_newer(release, DNS_FIXED)} or newer, or set dns_mode: none on them, which stops OVN from resolving "
            "instance names." + ("" if connection.sb else " If your distribution has backported the fix, set sb_connection to detect that.")
        )
    mobile = sorted({nic.instance for nic in nics if nic.has_chassis_list and networks[nic.network].uplink})
    if mobile and not includes(release, FAILOVER_FIXED):
        yield (
            f"In OVN {version}, these instances can lose external traffic in a gateway failover unless they run on their first host: "
            f"{first_few(mobile)}. Upgrade OVN to {_newer(release, FAILOVER_FIXED)} or newer, or list their current host first."
        )


def _newer(release: tuple[int, ...], fixed: str) -> str:
    return ", ".join(each for each in fixed.split() if northd_release(each) > release)


def _has_dns_backport(connection: Connection) -> bool:
    if connection.sb:
        with suppress(OvnError), connection.optional_southbound() as session:
            return bool(session.read([op.select("Logical_Flow", [["match", "==", DNS_FIXED_MATCH]], ["priority"])])[0])
    return False
