# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the addresses, routes and DNS settings inside the network namespaces of NICs that have the option guest_config.

Each such NIC has a record of what was applied, so that later tasks remove only that. The NICs of a namespace share its resolv.conf.
"""

from __future__ import annotations

import os
import re
from dataclasses import replace
from itertools import count
from pathlib import Path
from typing import Any

from ...errors import sure
from ..links.actions import DeleteNetns, Netns, Step
from ..links.config_files import HEADER, etc, file_steps, read_record, record_steps
from ..links.files import read_text
from ..links.ip_config import METRIC, IpConfig, Route, ip_steps, read_ip_config
from ..links.links import Links, named_netns, read_sysctl
from ..links.names import nic_link
from ..links.programs import Run, disable_checksum_offload
from .links import LinkPlan
from .persistent_namespaces import has_processes
from .spec import Nic, unit_name
from .state import State, View

Record = dict[str, Any]


def plan_guests(links: Links, view: View, plan: LinkPlan) -> None:
    """Add the steps, boot actions and errors of all configured and formerly configured NICs to `plan`."""
    old = {path: read_record(path) for path in _directory().glob("*.json")}
    nics = [(nic, state) for nic, state in view.nics if nic.guest_config or old and _path(nic) in old]
    if not nics:
        return
    new = _new_records(view, nics, old)
    # The local port of a bridge in the userspace datapath is a TAP device.
    userspace = bool(view.bridge and view.bridge.is_tap)
    boot_actions = {}
    for nic, state in nics:
        before, after = old.get(_path(nic), {}), new.get(_path(nic), {})
        steps = _address_steps(nic, state, before, after)
        if after:
            netns = sure(state.namespace).netns
            setup = (_accept_ra(nic, netns, False), *([disable_checksum_offload(nic.guest_name, netns.prefix)] if userspace else []))
            steps = [replace(step, actions=(*setup, *step.actions)) for step in steps] + record_steps(_path(nic), after)
            boot_actions[unit_name(nic_link(nic.iface_id))] = (*setup, *IpConfig.from_record(after).actions(nic.guest_name, netns))
            if _is_unmanaged(path := etc("netns", str(netns), "resolv.conf")):
                plan.faults.append(
                    nic.fault(
                        "guest_config",
                        (
                            f"{path} exists and was not written by this collection. Stop any DHCP client in the namespace and delete the file."
                        ),
                    )
                )
        elif state.namespace:
            steps = [replace(step, actions=(*step.actions, _accept_ra(nic, state.namespace.netns, True))) for step in steps]
        plan.before += [(nic, step) for step in steps]
    plan.at_boot = [replace(unit, actions=unit.actions + boot_actions.get(unit.name, ())) for unit in plan.at_boot]
    paths = [_path(nic) for nic, _state in nics]
    for name, created in {
        records[path]["netns"]: records[path]["created"] for records in (old, new) for path in paths if path in records
    }.items():
        remaining = [record for record in new.values() if record["netns"] == name]
        plan.after += _resolver_steps(name, remaining)
        if created and not remaining:
            plan.after += _namespace_deletion(links, view, name)
    plan.after += [step for path in paths if path not in new for step in record_steps(path, {})]


def _accept_ra(nic: Nic, netns: Netns, accept: bool) -> Run:
    """Return the action that sets whether router advertisements may add addresses and routes beside the configured ones."""
    return Run((*netns.prefix, "sysctl", "--ignore", "-w", f"net/ipv6/conf/{nic.guest_name}/accept_ra={int(accept)}"))


def _directory() -> Path:
    return etc("overlay-ovn", "netns")


def _path(nic: Nic) -> Path:
    return _directory() / f"{nic_link(nic.iface_id)}.json"


def _new_records(view: View, nics: list[tuple[Nic, State]], old: dict[Path, Record]) -> dict[Path, Record]:
    """Return all records of the host after the task. The NIC that was configured first has the lowest route metric in its namespace."""
    namespaces = {_path(nic): nic.netns if nic.guest_config else None for nic, _state in nics}
    new = {path: record for path, record in old.items() if namespaces.get(path, record["netns"]) == record["netns"]}
    created = {record["netns"] for record in old.values() if record["created"]}
    created.update(nic.netns for nic, state in view.nics if state.namespace and state.namespace.coming)
    has_ipv6 = read_sysctl("ipv6", "all", "forwarding") is not None
    for nic, _state in nics:
        if config := nic.guest_config:
            taken = {record["metric"] for record in new.values() if record["netns"] == nic.netns}
            metric = new.get(_path(nic), {}).get("metric") or next(each for each in count(METRIC) if each not in taken)
            ip = IpConfig(
                tuple(each for each in config.addresses if has_ipv6 or ":" not in each),
                tuple(Route(to, via, metric) for to, via in config.routes if has_ipv6 or ":" not in to),
            )
            new[_path(nic)] = {
                "netns": nic.netns,
                "created": nic.netns in created,
                "metric": metric,
                "nameservers": config.nameservers,
                "search": config.search,
                **ip.to_record(),
            }
    return new


def _address_steps(nic: Nic, state: State, before: Record, after: Record) -> list[Step]:
    if not state.namespace:
        return []
    current = IpConfig()
    if state.peer:
        with Links(state.namespace.netns) as guest:
            current = read_ip_config(guest, state.peer)
        if state.peer.name != nic.guest_name:  # renaming sets the interface down, which leaves only its IPv4 addresses
            current = IpConfig(tuple(each for each in current.addresses if ":" not in each))
    return ip_steps(
        nic.guest_name, state.namespace.netns, current=current, applied=IpConfig.from_record(before), desired=IpConfig.from_record(after)
    )


def _is_unmanaged(path: Path) -> bool:
    text = read_text(str(path))
    return bool(text.strip()) and not text.startswith(HEADER)


def _resolver_steps(name: str, records: list[Record]) -> list[Step]:
    """Return the steps for the files that `ip netns exec` mounts over those in /etc."""
    ordered = sorted(records, key=lambda record: record["metric"])
    servers, domains = (dict.fromkeys(each for record in ordered for each in record[key]) for key in ("nameservers", "search"))
    resolv = "\n".join([*(f"nameserver {each}" for each in servers), *([f"search {' '.join(domains)}"] if domains else [])])
    # The NSS module of systemd-resolved ignores resolv.conf and asks the host, which does not know the names of instances.
    nsswitch, uses_resolved = re.subn(r"(?m)^hosts:.*\bresolve\b.*$", "hosts: files dns", read_text(str(etc("nsswitch.conf"))))
    files = {etc("netns", name, "resolv.conf"): resolv, etc("netns", name, "nsswitch.conf"): nsswitch if uses_resolved and resolv else ""}
    return [step for path, text in files.items() if not _is_unmanaged(path) for step in file_steps(path, text and f"{HEADER}\n{text}")]


def _namespace_deletion(links: Links, view: View, name: str) -> list[Step]:
    """Return the step that deletes a namespace, unless a process or another interface still uses it."""
    netns = named_netns(name)
    if not os.path.exists(netns.path) or any(nic.has_port and nic.netns == name for nic, _state in view.nics) or has_processes(netns):
        return []
    number, ours = links.space_of(netns), view.names_of_ours
    leaving = {link.peer for link in view.links if link.name in ours and link.peer_space == number}
    with Links(netns) as guest:
        # Tunnel drivers put a device such as sit0, which stays down, into every namespace.
        if any((link.up or link.is_pair) and not link.is_loopback and link.index not in leaving for link in guest.all()):
            return []
    return [Step(f"network namespace {name}", {"up": True}, {}, (DeleteNetns(netns),))]
