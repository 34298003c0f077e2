# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the default of ovn_tls, and the host for database tasks, from the configuration of the central hosts. No I/O."""

from __future__ import annotations

from typing import Any

from ...module_utils.cluster.configuration import CUSTOM, TCP, TLS
from ...module_utils.errors import first_few
from ..summary.failures import module_error


def detect_site(results: list[dict[str, Any]], new_site_tls: bool) -> dict[str, Any]:
    """Summarize a loop of cluster_info over the central hosts. C(new_site_tls) applies if none of them is configured.

    One host with TLS is enough for C(tls), so that an interrupted migration or an outdated member never downgrades a site.
    """
    inspected = {each["item"]: each["configuration"] for each in results if "configuration" in each}
    failed = [each["item"] for each in results if each.get("failed") or each.get("unreachable")]
    transport, host = next(
        ((kind, name) for kind in (TLS, TCP, CUSTOM) for name in inspected if inspected[name]["transport"] == kind), ("", "")
    )
    tls = transport == TLS if transport else new_site_tls
    warning = ""
    if failed and tls and not transport:
        reason = next(module_error(each) for each in results if each["item"] == failed[0]).rstrip(".") or "no answer"
        warning = f"Cannot read the OVN configuration of {first_few(failed)}: {reason}. TLS is assumed, because ovn_tls is not set."
    return {
        "tls": tls,
        "has_custom_listeners": transport == CUSTOM,
        "host": host,
        "reachable": bool(inspected),
        "warning": warning,
        **({"members": members} if host and (members := inspected[host].get("members")) else {}),
        "unprivileged": [name for name, configuration in inspected.items() if not configuration["root"]],
    }
