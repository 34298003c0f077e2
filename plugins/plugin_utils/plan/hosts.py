# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of a single host that precede all changes."""

from __future__ import annotations

from .. import run_state
from ..summary import journal
from ..survey import checks
from .detection import require_root
from .facts import address_facts
from .step import Context, Result


def prepare(context: Context) -> Result:
    """Require root on a chassis, and return the address facts of a host that skips Ansible's network facts."""
    site = context.site
    # Facts may come from a cache, so they only select the hosts to check.
    if site.host.is_chassis and site.host.facts.get("effective_user_id"):
        is_root = context.module("cluster_info", {"configuration_only": True})["configuration"]["root"]
        require_root([] if is_root else [site.host.name])
    if site.variables.flag("ovn_gather_network_facts", True):
        return {}
    return {"ansible_facts": address_facts(context)}


def check_ports(context: Context) -> None:
    """Warn about OVN ports that ufw blocks. The chassis and cluster_info modules check firewalld."""
    if ports := run_state.load(f"run/ports-{context.site.host.name}"):
        for warning in context.module("survey", {"checks": checks([{"ports": ports}], "ufw")})["checks"][0]["result"].get("firewalls", ()):
            journal.notice(warning)
