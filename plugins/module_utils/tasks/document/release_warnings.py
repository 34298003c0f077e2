# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about known bugs of the running OVN release that affect a task's resources. Working sites have them, so they pass with strict."""

from __future__ import annotations

from collections.abc import Iterator

from ...errors import first_few
from ...model.versions import includes
from ...network.document.compiler import Compiled
from ...network.listener.health import northd_release

# The first releases that add a port's additional chassis to HA_Chassis_Group:ref_chassis, so that they run BFD with the gateways.
FAILOVER_FIXED = "24.03.5 24.09.2"


def release_warnings(compiled: Compiled) -> Iterator[str]:
    """Yield at most one warning for each bug. The release is unknown until ovn-northd has run."""
    document = compiled.document
    release, version = northd_release(document.observed.northd), document.observed.northd.partition("-")[0]
    if not release or includes(release, FAILOVER_FIXED):
        return
    nics = [document.entries[kind][identity] for kind, identity in compiled.given if kind == "network_nics"]
    mobile = sorted({nic.instance for nic in nics if nic.has_chassis_list and document.networks[nic.network].settings.uplink})
    if mobile:
        yield (
            f"In OVN {version}, these instances can lose external traffic in a gateway failover unless they run on their first host: "
            f"{first_few(mobile)}. List their current host first."
        )
