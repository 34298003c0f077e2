# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Let only the active gateway send ARP requests and neighbor solicitations with a router's MAC address.

In some OVN releases, each host that uses a MAC binding refreshes it through its own uplink. The physical switch then learns the router's
address on the wrong port, and inbound traffic is lost. The host-wide ovn-chassis-mac-mappings is no alternative, because ovn-controller can
keep applying it to a router that has moved to the host.
"""

from __future__ import annotations

from ...errors import sure
from ...model import northbound as nb
from ...model.meters import NEVER_REFILLED
from ...model.rows import Ref, Row, row
from ...model.versions import is_on_branches
from ..base.refs import derived_marks
from ..listener.health import northd_release
from ..state.document import Network, Observed
from ..state.settings import Settings

# Some releases of ovn-controller 24.03 to 25.09 lack ovn-org/ovn commit 215b0a1e3. During an upgrade, they also work with ovn-northd 23.09.
# An older ovn-northd does not make them refresh MAC bindings.
AFFECTED_BRANCHES = "23.09", "25.09"
# Low priorities, so that a user's own rules on the switch take precedence.
DROP_PRIORITY, ANNOUNCEMENT_PRIORITY = 20, 21
ON_STANDBY = "!is_chassis_resident("


def standby_filter_rows(network: Network, observed: Observed) -> list[Row]:
    """Return the filters on a network's external switch, if a chassis may need them."""
    is_affected = is_on_branches(northd_release(observed.northd), *AFFECTED_BRANCHES)
    # A managed bridge is local to each host.
    if not (is_affected and network.outer) or sure(network.settings.uplink).bridge:
        return []
    rows = _arp_filter(network) if 4 in network.outer else []
    if 6 in network.outer:
        rows.append(_solicitation_filter(network))
    return rows


def _arp_filter(network: Network) -> list[Row]:
    """Drop the requests, but not the announcements, which a new gateway can send before it has replaced its flows."""
    settings, address = network.settings, network.outer[4].ip
    requests = f'{_sent_elsewhere(settings)} && inport == "{settings.external_switch_port}" && arp.op == 1 && arp.spa == {address}'
    rules = (DROP_PRIORITY, requests, "drop"), (ANNOUNCEMENT_PRIORITY, f"{requests} && arp.tpa == {address}", "allow")
    marks = derived_marks(settings.names)
    return [
        row(nb.ACL, ("from-lport", priority, match, None), {"action": action, "external_ids": marks}, parent=_switch(settings))
        for priority, match, action in rules
    ]


def _solicitation_filter(network: Network) -> Row:
    """OVN accepts neighbor discovery before any ACL, so only a meter can drop it. A new meter passes one solicitation.

    The active gateway's solicitations for the upstream router arrive from the uplink, and usually use up that allowance.
    """
    settings = network.settings
    upstream = sure(sure(settings.uplink).sides[6].gateway).ip
    match = f'{_sent_elsewhere(settings)} && nd_ns && (inport == "{settings.external_switch_port}" || nd.target == {upstream})'
    columns = {"bandwidth": NEVER_REFILLED, "external_ids": derived_marks(settings.names)}
    return row(nb.QOS, ("from-lport", DROP_PRIORITY, match), columns, parent=_switch(settings))


def _sent_elsewhere(settings: Settings) -> str:
    """Return the match for frames with the router's MAC address on a host that is not its active gateway."""
    return f'{ON_STANDBY}"cr-{settings.names.external_router_port}") && eth.src == {settings.mac}'


def _switch(settings: Settings) -> Ref:
    return Ref(nb.LOGICAL_SWITCH, (settings.shared_switch or settings.names.external_switch,))
