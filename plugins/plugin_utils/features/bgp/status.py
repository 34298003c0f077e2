# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Evaluate the BGP sessions of a host for the status playbook."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def status_report(result: Mapping[str, Any]) -> dict[str, list[Any]]:
    """Return the lines and findings for the status playbook, from a result of the bgp_speaker module in check mode."""
    remedy = "Run the site playbook with --tags ovn_bgp."
    problems = [
        (
            "bgp-session-down",
            f"The BGP session with {each['address']} is not established (state {each['state']}, last error: {each['last_error'] or 'none'}).",
            "Check that the peer accepts connections from this host on TCP port 179, and that the ASNs and the password match.",
        )
        for each in result["sessions"]
        if each["state"] != "Established"
    ]
    # The session comes up again every few seconds, so its state alone can look healthy.
    problems += [
        (
            "bgp-update-rejected",
            f"FRR reset the BGP session with {each['address']} because of a route that the peer sent.",
            "Configure the peer to send no routes to this host. FRR 8.4 resets the session if it receives an IPv6 route with a link-local next hop.",
        )
        for each in result["sessions"]
        if each["last_error"].startswith("UPDATE") and each["uptime"] < 60
    ]
    problems += [
        (
            "bgp-family-missing",
            f"No BGP peer receives the {each['family']} prefixes of uplink {each['uplink']}, because no established session carries that address family.",
            f"On the router, activate the address family {each['family']} unicast for this host.",
        )
        for each in result["missing_families"]
    ]
    if not result["running"]:
        problems.append(("bgp-service-down", "The service overlay-ovn-bgp is not running.", remedy))
    elif result["plan"]["kinds"]:
        problems.append(("bgp-out-of-date", f"The BGP announcements are out of date. {result['plan']['text']}", remedy))
    return {
        "lines": [
            f"peer {each['address']} (AS {each['asn']}): {each['state']}, {each['prefixes_sent']} prefixes sent"
            for each in result["sessions"]
        ],
        "findings": [{"id": name, "severity": "error", "message": message, "remedy": advice} for name, message, advice in problems],
    }
