# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the records and holding namespaces of NICs that Docker or Podman attach through the network driver."""

from __future__ import annotations

import os
from dataclasses import replace

from ...containers.records import PARENT, ContainerNic, holding_namespace, record_files
from ..links.actions import DeleteNetns, Step
from ..links.config_files import file_steps
from ..links.links import named_netns, read_sysctl
from ..links.names import nic_link
from ..links.programs import Run, disable_checksum_offload
from .links import LinkPlan
from .spec import unit_name
from .state import View


def plan_containers(view: View, plan: LinkPlan) -> None:
    """Add the steps and boot actions of all current and former container NICs to `plan`."""
    # The local port of a bridge in the userspace datapath is a TAP device.
    userspace = bool(view.bridge and view.bridge.is_tap)
    boot_actions = {}
    for nic, state in view.nics:
        link = nic_link(nic.iface_id)
        netns = named_netns(holding_namespace(link))
        if nic.container:
            # With IPv6, the parent would configure the container's addresses and answer for a stopped container.
            setup = (Run((*netns.prefix, "sysctl", "--ignore", "-w", f"net/ipv6/conf/{PARENT}/disable_ipv6=1")),
                     *([disable_checksum_offload(PARENT, netns.prefix)] if userspace else []))
            boot_actions[unit_name(link)] = setup
            steps = _record_steps(link, _supported(nic.container))
            if steps or not state.peer:
                steps.insert(0, Step(f"settings of {PARENT} in {netns}", {}, {"ipv6.disable_ipv6": "1"}, setup, setup))
            plan.before += [(nic, step) for step in steps]
            continue
        if os.path.exists(netns.path):
            plan.after.append(Step(f"network namespace {netns}", {"up": True}, {}, (DeleteNetns(netns),)))
        plan.after += _record_steps(link, None)
    if boot_actions:
        plan.at_boot = [replace(unit, actions=unit.actions + boot_actions.get(unit.name, ())) for unit in plan.at_boot]


def _record_steps(link: str, nic: ContainerNic | None) -> list[Step]:
    return [step for path, text in record_files(link, nic).items() for step in file_steps(path, text)]


def _supported(nic: ContainerNic) -> ContainerNic:
    """Return the NIC without its IPv6 settings if the kernel has no IPv6."""
    if read_sysctl("ipv6", "all", "forwarding") is not None:
        return nic
    return nic._replace(addresses=[each for each in nic.addresses if ":" not in each], routes=[each for each in nic.routes if ":" not in each[0]])
