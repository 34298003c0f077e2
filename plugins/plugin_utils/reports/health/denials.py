# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Withhold the test packets that a declared ACL would deny. They would only delay the report and fill the ACL log."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ..status import diagnosis
from . import rules
from .services import expectation
from .site import Result, Site

MAX_PREDICTIONS = 1000
Row = dict[str, Any]


def withhold(site: Site, pings: Mapping[str, list[Row]], services: Mapping[str, list[Row]], trace: Callable[[list[Row]], Result]) -> None:
    """Move the denied tests from the hosts' plans to `denied_pings` and `denied_services` in the shared results.

    `trace` runs the reachability module. If that fails, all packets are sent.
    """
    nics = {f"port {nic['lsp']}": nic for nic in site.info.get("nics", ())}
    owners = {(nic["network"], address): nic for nic in nics.values() for address in nic["addresses"]}
    filtered = rules.filtered_networks(site)
    denied_pings: list[Row] = []
    denied_services: dict[str, dict[str, list[Row]]] = {}
    # The list that has each test, the test, its network, its expectation, and the list that takes it if it is denied.
    candidates = []
    for host, items in services.items():
        for index, item in enumerate(items):
            nic = nics[f"port {item['port']}"]
            for test in item["tests"]:
                if nic["network"] in filtered and test["service"] not in ("dhcp", "name"):
                    denied = denied_services.setdefault(host, {}).setdefault(str(index), [])
                    candidates.append((item["tests"], test, nic["network"], expectation(nic, test, owners), denied))
    for planned in pings.values():
        for ping in planned:
            if (network := nics[ping["expectation"]["from"][0]]["network"]) in filtered and ping["expectation"]["to"] != ["outside"]:
                candidates.append((planned, ping, network, ping["expectation"], denied_pings))
    traces = trace([each[3] for each in candidates[:MAX_PREDICTIONS]]) if candidates else {}
    for (planned, test, network, _expectation, denied), result in zip(candidates, traces.get("expectations", ())):
        found = diagnosis(test.get("address") or test["target"], result)
        blockers = [rules.behind_flow(site, network, flow) for flow in found["flows"]]
        if found["blocked"] and all(rule["declared"] for rule in blockers if rule):
            planned.remove(test)
            denied.append({**test, "answered": False, "error": "", "blocked": True, "reason": found["reason"]})
    site.shared.update(denied_pings=denied_pings, denied_services=denied_services)
