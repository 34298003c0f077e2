# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Predict whether the instance_nic role would wait for the stopped ovn-controller of a host."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import UndefinedError

from ...module_utils.errors import OvnError
from ...module_utils.inventory.nics import PRESENT, nics_to_attach
from ...module_utils.inventory.places import nic_hosts
from ..contract.step import Context
from ..settings.nics import Nic, Nics


def would_wait(context: Context, registered: bool) -> bool:
    """Return whether the role would wait on the task's host. If the input is invalid or the dry run fails, assume so."""
    site = context.site
    with suppress(OvnError, UndefinedError, AnsibleError):
        if site.run.wait == "none":
            return False
        own = [each for each in Nics(site).entries if each["state"] == PRESENT and site.host.name in nic_hosts(each)]
        waits_for_chassis = registered and site.run.wait == "hv"
        return bool(own) and (waits_for_chassis or _any_nic_is_down(context, own))
    return True


def _any_nic_is_down(context: Context, nics: list[Nic]) -> bool:
    """Ask the nics module, which waits neither for disabled NICs nor for the links of stopped instances."""
    site = context.site
    arguments = {
        "nics": nics_to_attach(nics, map(_placeholder_port, nics), False)[site.host.name]["here"],
        "integration_bridge": site.variables.value("ovn_integration_bridge"),
        "ovs_connection": site.host.ovs_connection,
        "partial": False,
        "report_rows": -1,
    }
    result = context.try_module("nics", arguments)
    return result.get("down") != [] or any(map(_changes_logical_port, result["diff"]))


def _placeholder_port(nic: Nic) -> dict[str, Any]:
    """Return valid values for a logical port that may not exist yet. They do not decide whether the NIC is down."""
    in_pool = nic.get("container", {}).get("pool")
    guest_config = {"addresses": [f"{nic['nic']['ipv4_address']}/32"]} if in_pool else None
    return {"lsp": nic["lsp"], "hwaddr": "02:00:00:00:00:01", "mtu": None, "guest_config": guest_config}


def _changes_logical_port(change: dict[str, Any]) -> bool:
    """Return whether an interface gets another logical port. It is up only for the old one."""
    before, after = (change[side].get("external_ids", {}).get("iface-id") for side in ("before", "after"))
    return bool(before and after) and before != after
