# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reject the options that cannot work on OVN 22.03. What is deployed already only causes a warning, so that it blocks no repair."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from ...errors import Fault, InvalidInput, path_to
from ...network.base.uses import Address
from ...network.document.compiler import Compiled, DocumentChange
from ...network.document.kinds import KINDS
from ...network.document.unintended import Problem
from ...network.listener.addresses import listen_address
from ...network.listener.kinds import LISTENERS
from ...network.listener.port_addresses import needs_responder_option
from ...network.state.document import Document
from ...network.state.listener import Listener
from ...network.state.nic import Nic
from ...network.state.nic_addresses import has_port_security
from ...network.state.settings import Settings
from ...ovsdb.schema import Schema
from ...prerequisites.releases import is_older

SINCE = "22.06"


def require_supported_options(schema: Schema, change: DocumentChange, compiled: Compiled) -> None:
    """Raise InvalidInput if a change adds what the server's release cannot do. A rollback may restore it."""
    if not is_older(schema, SINCE):
        return
    paths = {(kind, KINDS[kind].identity(options)): path for kind, options, path in change.present}
    faults = []
    for problem in dict.fromkeys(each for resource in compiled.touched for each in _problems(resource, compiled.document)):
        if problem.is_deployed or change.in_place:
            compiled.document.notices.append(f"{problem.option}: {problem.message}")
        else:
            faults.append(Fault(path_to(paths.get(problem.resource, ""), problem.option), problem.message))
    if faults:
        raise InvalidInput(faults)


def _problems(resource: Address, document: Document) -> Iterator[Problem]:
    kind, identity = resource
    entry = document.entries[kind][identity]
    if kind == "networks":
        yield from _static_gateways(entry)
    elif kind == "network_nics":
        yield from _port_security(resource, entry, document)
    elif kind in LISTENERS:
        yield from _listen_address(resource, entry, document)


def _static_gateways(settings: Settings) -> Iterator[Problem]:
    uplink = settings.uplink
    if uplink is None:
        return
    for version, side in uplink.sides.items():
        if side.hwaddr:
            message = (
                f"{side.hwaddr} on uplink {uplink.name} needs OVN {SINCE} or newer. Remove this option, so that routers learn the address."
            )
            yield Problem(("uplinks", uplink.identity), f"ipv{version}_gateway_hwaddr", message, is_deployed=False)


def _port_security(resource: Address, nic: Nic, document: Document) -> Iterator[Problem]:
    settings = document.networks[nic.network].settings
    if not (settings.provider and has_port_security(nic, settings)):
        return
    former, former_network = document.former_nic(nic.identity), document.former_network(settings.identity)
    message = (
        f"true needs OVN {SINCE} or newer in the provider network {nic.network}, because NIC {nic.instance} {nic.device} could still send "
        "protocols other than IP and ARP. Set it to false, or upgrade OVN."
    )
    yield Problem(resource, "port_security", message, bool(former and former_network and has_port_security(former, former_network)))


def _listen_address(resource: Address, listener: Listener, document: Document) -> Iterator[Problem]:
    network, address = document.networks[listener.network], listen_address(listener, document)
    if address is None or not needs_responder_option(listener, address, network):
        return
    former, former_network = document.former_listener(listener), document.former_network(network.settings.identity)
    is_deployed = bool(former and former_network and needs_responder_option(former, address, replace(network, settings=former_network)))
    alternative = " For IPv4, shared_switch: false on the uplink also works." if address.version == 4 else ""
    message = (
        f"{address} is outside the subnet of the uplink of network {network.name}, where only OVN {SINCE} or newer answers ARP and NDP for "
        f"it. Use an address in that subnet, or route it to the network's router and set ovn_ingress_mode: routed.{alternative}"
    )
    yield Problem(resource, "listen_address", message, is_deployed)
