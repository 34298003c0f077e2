# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases, LXD and Incus logged every packet of a logged rule or default action."""

from __future__ import annotations

from collections.abc import Iterator

from ...errors import first_few
from ..acl.default_actions import is_filtered, is_logged
from ..acl.log_meter import DEFAULT_RATE, has_own_meter
from ..acl.rows import acls_in_force
from ..acl.rule import DIRECTIONS
from ..state.document import Document, Network
from .update import Update


def limited_logs(update: Update) -> Iterator[str]:
    """Yield a line for the ACLs, and one for the networks, whose logging gets the default rate limit."""
    document = update.document
    used = [document.acls[name] for network in update.networks for name in acls_in_force(network, document)]
    if acls := sorted({acl.name for acl in used if has_own_meter(acl) and not acl.log_rate}):
        yield (
            f"Each logged rule of these ACLs now logs at most {DEFAULT_RATE} packets per second on a chassis: {first_few(acls)}. "
            "To log more, set log_rate_limit on the ACL."
        )
    if networks := sorted(each.name for each in update.networks if not each.settings.log_rate and _logs_defaults(each, document)):
        yield (
            f"Each logged default action in these networks now logs at most {DEFAULT_RATE} packets per second: {first_few(networks)}. "
            "To log more, set security_acls_default_log_rate_limit on the network."
        )


def _logs_defaults(network: Network, document: Document) -> bool:
    nics = [nic for nic in document.nics_of(network.name) if is_filtered(nic, network.settings)]
    return any(is_logged(nic, network.settings, direction) for nic in nics for direction in DIRECTIONS)
