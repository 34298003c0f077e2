# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Summarize the interconnection for the status playbook. No I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

Result = Mapping[str, Any]
RUN_SITE = "Run the overlay.ovn.site playbook."


def interconnect_status(databases: Sequence[Result], daemon: Result, info: Result, outputs: Mapping[str, str]) -> dict[str, Any]:
    """Return the C(lines) and C(findings) of a central host. Only the host that ran interconnect_info reports the shared state.

    C(outputs) has the output of ovn-ic's status command on each central host.
    """
    state = _daemon_state(daemon.get("stdout", ""))
    lines, findings = [f"ovn-ic: {state}"], []
    if state not in ("active", "standby"):
        findings.append(_finding("daemon", f"ovn-ic is {state}", "Run systemctl restart ovn-ic, and read /var/log/ovn/ovn-ic.log."))
    if not info.get("skipped"):
        lines += [
            f"{each['name']} on {host['item']}: {each['role'] or each['model'] if each['running'] else 'not running'}"
            for host in databases
            for each in host.get("databases", ())
        ]
        lines += [
            f"{each['network']} to {each['target_site']}/{each['target_network']}: {each['state']}, gateways {each['gateway'] or 'none'} and "
            f"{each['target_gateway'] or 'none'}, routes {' '.join(each['learned_routes']) or 'none'}"
            for each in info.get("peers", ())
        ]
        if trusted := sorted({name for host in databases for name in host.get("sites", ())}):
            lines.append(f"trusted sites: {', '.join(trusted)}")
        states = set(map(_daemon_state, outputs.values()))
        if "standby" in states and "active" not in states:
            findings.append(
                _finding(
                    "daemon",
                    "ovn-ic is not active on any reachable central host, so routes and gateways are not exchanged",
                    "Check that ovn-ic can connect to this site's southbound database: read /var/log/ovn/ovn-ic.log.",
                )
            )
        findings += [*_trust_findings(databases), *_shared_findings(databases, info)]
    return {"lines": lines, "findings": findings}


def _daemon_state(output: str) -> str:
    return output.partition("Status: ")[2].strip() or "not running"


def _trust_findings(databases: Sequence[Result]) -> Iterator[dict[str, str]]:
    """Yield a finding for each site whose CA differs between the database hosts, as it does after a host missed a rotation or a removal."""
    trusted = {host["item"]: host["sites"] for host in databases if host.get("address")}
    for site in sorted({name for sites in trusted.values() for name in sites}):
        groups: dict[str, list[str]] = {}
        for host, sites in trusted.items():
            groups.setdefault("".join(sites.get(site, "").split()), []).append(host)
        if len(groups) > 1:
            hosts = " versus ".join(", ".join(each) for each in groups.values())
            yield _finding(
                "trust",
                f"the interconnection database hosts trust different CAs for site {site} ({hosts})",
                (
                    f"Run the overlay.ovn.site playbook in site {site}, or in the site that lists it in ovn_interconnect_trusted_sites. "
                    f"If site {site} was removed, set its value in that variable to null."
                ),
            )


def _shared_findings(databases: Sequence[Result], info: Result) -> Iterator[dict[str, str]]:
    for host in databases:
        for text in host.get("findings", [host.get("msg")]):
            yield _finding(
                "database", f"interconnection database host {host['item']}: {text}", f"Check that the host is running. {RUN_SITE}"
            )
    if info.get("failed"):
        yield _finding(
            "peering", f"cannot read the peerings with other sites: {info['msg']}", "Repair this site's databases first.", "unknown"
        )
    elif not info["site"]:
        yield _finding("peering", "this site is not registered for interconnection", RUN_SITE)
    for text in info.get("findings", ()):
        yield _finding("peering", text, "If the problem persists, run the status playbook in the other site.")
    for each in (each for each in info.get("peers", ()) if each["state"] == "pending"):
        yield _finding("pending", f"{each['reason']} for network {each['network']}", "Add the peering to that site's inventory.", "warning")


def _finding(name: str, message: str, remedy: str, severity: str = "error") -> dict[str, str]:
    return {"id": f"interconnect-{name}", "severity": severity, "message": message, "remedy": remedy}
