# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of a single host that precede all changes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.vars.clean import namespace_facts

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.firewall.ports import TUNNEL_PORTS

from ..contract.step import Context, Result, StepResult
from ..inventory.addresses import connection_address, tunnel_addresses
from ..inventory.lists import names
from ..runtime import run_state
from ..runtime.survey import checks
from ..settings.contributions import firewall_refusal
from ..summary import journal
from . import deployment
from .detection import require_root
from .facts import address_facts
from .packages import read_releases

UNPRIVILEGED: run_state.Log[str] = run_state.Log("run/unprivileged")
PORTS: run_state.Key[dict[str, list[str]]] = run_state.Key("run/ports")
# The hosts that this run makes chassis.
NEW_CHASSIS: run_state.Key[list[str]] = run_state.Key("run/new-chassis")


def gather(context: Context) -> StepResult:
    """Return the facts that the site playbook needs, and record whether the host lacks root privileges."""
    host = context.site.host
    facts = context.module("_builtin", {"module": "gather_facts", "args": {"gather_subset": host.fact_subsets}}).get("ansible_facts", {})
    facts = {**facts, **_addresses(context)}
    host.facts = {**host.facts, **namespace_facts(facts)["ansible_facts"]}
    if _lacks_root(context, host.facts):
        run_state.append(UNPRIVILEGED, host.name)
    elif host.is_central or host.is_chassis:
        read_releases(host, lambda wanted: context.module("survey", {"checks": wanted}))
        _read_tunnel_address(context)
    return {"ansible_facts": facts, "_ansible_verbose_override": True}


def _read_tunnel_address(context: Context) -> None:
    """Inspect a chassis that lacks its connection address before the survey, whose checks depend on the tunnel address."""
    host = context.site.host
    connection = connection_address(host.name, context.site.variables, "ovn_encap_ip") if host.is_chassis else ""
    if connection and not connection.startswith("127.") and connection not in host.facts.get("all_ipv4_addresses", [connection]):
        deployment.inspect(context)


def prepare(context: Context) -> StepResult:
    """Require root on a chassis, and return the address facts of a host that skips Ansible's network facts."""
    host = context.site.host
    require_root([host.name] if _lacks_root(context, host.facts) else [])
    return {"ansible_facts": facts} if (facts := _addresses(context)) else {}


def _lacks_root(context: Context, facts: Mapping[str, Any]) -> bool:
    """Facts may come from a cache, so they only select the chassis to check."""
    suspect = context.site.host.is_chassis and facts.get("effective_user_id")
    return bool(suspect) and not context.module("cluster_info", {"configuration_only": True})["configuration"]["root"]


def _addresses(context: Context) -> Result:
    return {} if context.site.variables.flag("ovn_gather_network_facts", True) else address_facts(context)


class PortCheck(StepResult):
    refusal: str


def check_ports(context: Context) -> PortCheck:
    """Warn about OVN ports that ufw or firewalld blocks, or return the `refusal` of a tunnel from or to a new chassis."""
    site = context.site
    if not (ports := run_state.load(PORTS.of(site.host.name))):
        return {"refusal": ""}
    tunnels = _new_tunnels(context, ports)
    result = context.module("survey", {"checks": checks([{"ports": ports, "tunnels": tunnels}], "firewall")})["checks"][0]["result"]
    error = firewall_refusal(site, result.get("blocking", ()), f"a new tunnel from {first_few(list(tunnels))}")
    for warning in () if error else result.get("firewalls", ()):
        journal.notice(warning)
    return {"refusal": error}


def _new_tunnels(context: Context, ports: Mapping[str, list[str]]) -> dict[str, list[str]]:
    """Return the tunnel ports by source. The userspace datapath receives its tunnels before the host's firewall does."""
    site, new = context.site, run_state.load(NEW_CHASSIS, [])
    if site.host.datapath_type == "netdev":
        return {}
    new_sources = {address for host in new for address in names(tunnel_addresses(host, site.hostvars[host]))}
    sources = [source for source in ports if site.host.name in new or source in new_sources]
    tunnels = {source: [port for port in ports[source] if port in TUNNEL_PORTS.values()] for source in sources}
    return {source: own for source, own in tunnels.items() if own}
