# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Summarize the interconnection for the status playbook. No I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

Result = Mapping[str, Any]
RUN_SITE = "Run the overlay.ovn.site playbook."


def interconnect_status(databases: Sequence[Result], daemon: Result, info: Result) -> dict[str, Any]:
    """Return the C(lines) and C(findings) of a central host. Only the host that ran interconnect_info reports the shared state."""
    state = daemon.get("stdout", "").partition("Status: ")[2].strip() or "not running"
    lines, findings = [f"ovn-ic: {state}"], []
    if state not in ("active", "standby"):
        findings.append(_finding("daemon", f"ovn-ic is {state}", "Run systemctl restart ovn-ic, and read /var/log/ovn/ovn-ic.log."))
    if not info.get("skipped"):
        lines += [f"{each['name']} on {host['item']}: {each['role'] or each['model'] if each['running'] else 'not running'}"
                  for host in databases for each in host.get("databases", ())]
        lines += [f"{each['network']} to {each['target_site']}/{each['target_network']}: {each['state']}, gateways {each['gateway'] or 'none'} and "
                  f"{each['target_gateway'] or 'none'}, routes {' '.join(each['learned_routes']) or 'none'}" for each in info.get("peers", ())]
        findings += _shared_findings(databases, info)
    return {"lines": lines, "findings": findings}


def _shared_findings(databases: Sequence[Result], info: Result) -> Iterator[dict[str, str]]:
    for host in databases:
        for text in host.get("findings", [host.get("msg")]):
            yield _finding("database", f"interconnection database host {host['item']}: {text}", f"Check that the host is running. {RUN_SITE}")
    if info.get("failed"):
        yield _finding("peering", f"cannot read the peerings with other sites: {info['msg']}", "Repair this site's databases first.", "unknown")
    elif not info["site"]:
        yield _finding("peering", "this site is not registered for interconnection", RUN_SITE)
    for text in info.get("findings", ()):
        yield _finding("peering", text, "If the problem persists, run the status playbook in the other site.")
    for each in (each for each in info.get("peers", ()) if each["state"] == "pending"):
        yield _finding("pending", f"{each['reason']} for network {each['network']}", "Add the peering to that site's inventory.", "warning")


def _finding(name: str, message: str, remedy: str, severity: str = "error") -> dict[str, str]:
    return {"id": f"interconnect-{name}", "severity": severity, "message": message, "remedy": remedy}
